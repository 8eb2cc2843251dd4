---
- name: Rollout | Take this control plane out of service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: leave
  vars:
    control_plane_local_etcd: "{{ 'etcd' in __rotate_restarts }}"
    control_plane_gate_timeout: "{{ rotate_timeout }}"
    __control_plane_may_repair: true
  when: "'kube-apiserver' in __rotate_restarts"

- name: Rollout | Take this external etcd member out of service
  when: "'etcd' in __rotate_restarts and 'etcd' in quorum_host.roles and __rotate_etcd_peers | length > 1"
  block:
    - name: Rollout | Wait until etcd keeps its quorum without this member
      quorum.kubernetes.etcd_info:
        <<: &etcd
          endpoints: "{{ __rotate_etcd_peers }}"
          ca_cert: /etc/etcd/pki/ca.crt
          client_cert: /etc/etcd/pki/client.crt
          client_key: /etc/etcd/pki/client.key
          timeout: "{{ rotate_timeout }}"
        step:
          action: restart
          member: "{{ __rotate_etcd_member }}"

    - name: Rollout | Transfer etcd leadership to another member
      quorum.kubernetes.etcd_member:
        <<: *etcd
        name: "{{ __rotate_etcd_member }}"
        state: follower
      changed_when: false  # a new etcd leader is not a configuration change

- name: Rollout | Change this host
  block:
    - name: Rollout | Write the keys, restart their readers, and wait until the host is healthy
      quorum.kubernetes.kube_rotation:
        step: "{{ __rotate_stage }}"
        scan_etcd: "{{ inventory_hostname == __rotate_next.plan.scanner }}"
        timeout: "{{ rotate_timeout }}"
  always:
    - name: Rollout | Return this control plane to service
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: come_back
      when: "'kube-apiserver' in __rotate_restarts"
