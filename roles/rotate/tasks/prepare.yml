---
- name: Prepare | Save the old keys, and generate private keys for the certificates
  quorum.kubernetes.kube_rotation:
    step: request
    names: "{{ __rotate_names }}"
    scan_etcd: "{{ inventory_hostname == __rotate_next.plan.scanner }}"
  register: __rotate_request

- name: Prepare | Generate the new keys, and sign the certificates
  ansible.builtin.import_tasks: keys.yml
  vars:
    __rotate_step: prepare
    __rotate_sources: "{{ quorum_plan.etcd.members | map(attribute='host') | select('in', ansible_play_hosts_all) }}"

- name: Prepare | Store the new keys
  quorum.kubernetes.kube_rotation:
    step: prepare
    names: "{{ __rotate_names }}"
    rotation_id: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.rotation_id }}"
    old: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.old[inventory_hostname] }}"
    issued: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.issued[inventory_hostname] }}"
