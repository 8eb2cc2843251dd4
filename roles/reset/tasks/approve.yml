# Finds every refusal before any host is changed, then asks for the confirmation.
---
- name: Approve | Check that the remaining cluster does not need these hosts
  when: reset_leave_cluster | bool and inventory_hostname in __reset_hosts
  check_mode: true
  block:
    - name: Approve | Check the stacked etcd member
      quorum.kubernetes.kubeadm_reset:
        quorum_lost: "{{ __reset_quorum_lost }}"
        timeout: "{{ reset_timeout }}"
      changed_when: false  # it only checks
      diff: false
      when: reset_node | bool

    - name: Approve | Check the external etcd member
      quorum.kubernetes.etcd_reset:
        leave_cluster: true
        quorum_lost: "{{ __reset_quorum_lost }}"
        data_directory: "{{ __reset_etcd_directory }}"
      changed_when: false  # it only checks
      diff: false
      when: reset_etcd_member | bool

- name: Approve | Find the snapshots to delete
  ansible.builtin.import_tasks: snapshots.yml
  when: inventory_hostname in __reset_hosts

- name: Approve | Show what will be deleted
  ansible.builtin.debug:
    # The summary is undefined after --start-at-task, which the next module refuses.
    msg: "{{ __reset_plan.summary | default([]) + ([__reset_heading] + __reset_files if __reset_files else []) }}"
  vars:
    __reset_heading: "etcd snapshots to delete, unless you pass -e kube_reset_keep_snapshots=true:"
    __reset_files: "{{ __reset_snapshots | map(attribute='location') }}"
  run_once: true

- name: Approve | Confirm the reset
  ansible.builtin.import_tasks: confirm.yml

- name: Approve | Group the hosts
  ansible.builtin.add_host:
    name: "{{ __reset_host }}"
    groups: "{{ 'quorum_reset' if __reset_host in __reset_hosts else 'quorum_unreachable' }}"
  loop: "{{ ansible_play_hosts_all }}"
  loop_control: {loop_var: __reset_host}
  changed_when: false  # only changes the in-memory inventory
