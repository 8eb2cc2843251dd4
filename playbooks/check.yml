---
# Report the health of a cluster and the causes of its problems. It changes nothing and takes no lock.
# The exit status is 2 if there is an error. Unreachable hosts are included in the report.
#   ansible-playbook quorum.kubernetes.check -e kube_check_json=cluster.json
#   ansible-playbook quorum.kubernetes.check -e kube_support_bundle=support.tar.gz
#   ansible-playbook quorum.kubernetes.check -e kube_version=1.37.1     also checks whether it can be upgraded

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: check
    __warnings: false

- name: Check the cluster
  hosts: ~^(kube_control_plane|kube_node|load_balancer|etcd)$
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.check
      check_control_planes: "{{ groups['kube_control_plane'] | default([]) }}"

# The next two plays do the same as upgrade.yml --tags plan. They run in check mode so that they do not take the cluster lock.
- name: Run the preflight checks of an upgrade
  hosts: quorum_needs_upgrade
  gather_facts: false
  become: true
  any_errors_fatal: true
  check_mode: true
  roles:
    - role: quorum.kubernetes.preflight
      preflight_purpose: upgrade

- name: Preview the upgrade
  hosts: quorum_upgrade_plan
  gather_facts: false
  become: true
  check_mode: true
  tasks:
    - name: Show the upgrade plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: plan
