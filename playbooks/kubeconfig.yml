---
# List the personal kubeconfigs, or:
#   -e kube_user=alice -e kube_user_role=view       write one on the controller
#   -e kube_user=alice -e kube_user_revoke=true     revoke it
# It takes no cluster lock, so that another run cannot delay a revocation.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: kubeconfig

# The role delegates to the control planes, so --limit cannot cause a revocation to be skipped.
- name: Manage personal kubeconfigs
  hosts: "{{ 'kube_control_plane:all' if ansible_limit is defined else (groups['kube_control_plane'] | default([]))[:1] }}"
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.kubeconfig
      kubeconfig_control_planes: "{{ groups['kube_control_plane'] }}"
      vars:
        __kubeconfig_expected_cluster: "{{ kube_cluster_name }}"
      # With run_once or any_errors_fatal, an unreachable delegate would end the play despite ignore_unreachable.
      when: inventory_hostname == ansible_play_hosts_all[0]
