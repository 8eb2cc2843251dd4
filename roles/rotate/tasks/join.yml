# For a host that joins during a rotation. __rotate_step is admit before the join, and enroll after it.
---
- name: Join | Generate private keys for the certificates
  quorum.kubernetes.kube_rotation:
    step: request
  register: __rotate_request
  when: __rotate_step == 'enroll'

- name: Join | Get the old and the new keys
  ansible.builtin.import_tasks: keys.yml
  vars:
    __rotate_sources: "{{ quorum_plan.rotation.sources }}"

- name: Join | Store the keys and the host's progress
  quorum.kubernetes.kube_rotation:
    step: "{{ __rotate_step }}"
    journal: "{{ quorum_plan.rotation.journal }}"
    is_etcd_host: "{{ inventory_hostname in quorum_plan.etcd.members | map(attribute='host') }}"
    old: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.old[inventory_hostname] }}"
    issued: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.issued[inventory_hostname] }}"
    timeout: "{{ rotate_timeout }}"
