---
- name: Delegate | Find the remaining control planes with a ready API server
  ansible.builtin.group_by:
    key: quorum_remaining_control_plane
  changed_when: false
  when: inventory_hostname not in __remove_node_hosts and __remove_node_api.api_ready | default(false)

# hostvars has no role defaults.
- name: Delegate | Record where this host keeps its snapshots
  ansible.builtin.set_fact:
    __remove_node_directory: "{{ kube_backup_directory }}"
