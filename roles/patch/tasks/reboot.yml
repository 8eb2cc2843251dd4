---
# Another member may have failed while the updates were installed.
- name: Reboot | Check etcd again
  ansible.builtin.import_tasks: quorum.yml

- name: Reboot | Transfer the leadership of external etcd to another member
  quorum.kubernetes.etcd_member:
    name: "{{ __patch_etcd.member }}"
    state: follower
    endpoints: "{{ __patch_etcd.endpoints }}"
    ca_cert: "{{ __patch_etcd.ca_cert }}"
    client_cert: "{{ __patch_etcd.client_cert }}"
    client_key: "{{ __patch_etcd.client_key }}"
  changed_when: false  # a new etcd leader is not a configuration change
  when: __patch_has_external_etcd

- name: Reboot | Stop the applications of a node that was not drained
  quorum.kubernetes.host_patch:
    step: stop
  when: quorum_host.is_node and not __patch_step.drain

- name: Reboot | Reboot and wait for a new boot ID
  quorum.kubernetes.builtin_reboot:
    reboot_command: /bin/systemctl reboot  # respects the kubelet's inhibitor lock for a graceful node shutdown
    reboot_timeout: "{{ kube_reboot_timeout }}"
  register: __patch_rebooted
  failed_when: false  # the next task reports it

- name: Reboot | Stop if the host did not come back
  ansible.builtin.fail:
    msg: >-
      E2803 {{ inventory_hostname }} {{ 'did not come back' if __patch_rebooted.rebooted | default(false) else 'did not reboot' }}:
      {{ __patch_rebooted.msg | default('no reason given') }}. Fix: check its console, and run again when it is reachable
  when: __patch_rebooted is not changed

- name: Reboot | Acquire the cluster lock again, which the reboot has removed
  quorum.kubernetes.kube_lock:
  when: __patch_is_control_plane
