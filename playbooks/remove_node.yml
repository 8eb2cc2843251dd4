---
# Remove nodes from a running cluster. They can be workers or control planes, healthy or failed:
#   ansible-playbook quorum.kubernetes.remove_node -e kube_remove_hosts=w3,cp2
# Keep them in the inventory until the playbook has finished. If it is interrupted, run it again.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: remove_node
    __confirmations: [kube_confirm_stranded_data]

- name: Validate the host names
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the host names
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: check
      vars:
        remove_node_nodes: "{{ (groups['kube_control_plane'] | default([]) + groups['kube_node'] | default([])) | unique }}"

# Failed hosts can be removed too, so they need not be reachable.
- name: Gather facts and plan, allowing unreachable hosts
  hosts: ~^(kube_control_plane|kube_node|load_balancer)$
  gather_facts: false
  become: true
  ignore_unreachable: true
  tasks:
    - name: Run the preflight checks
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
      vars:
        preflight_purpose: maintain
    - name: Find the remaining control planes
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: speaker

# A host that the inventory has moved to kube_node is a control plane until it is removed.
- name: Plan the removal
  hosts: kube_control_plane,quorum_remaining_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    # API calls are delegated to the first of these hosts.
    remove_node_speakers: "{{ groups['quorum_remaining_control_plane'] }}"
    remove_node_local_etcd: "{{ not quorum_plan.etcd.external | default(groups['etcd'] | default([]) | length > 0) }}"
  tasks:
    - name: Plan the removal of all hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: plan

- name: Group the hosts to remove
  hosts: quorum_selected
  gather_facts: false
  tasks:
    - name: Group the hosts by role and health
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: sort
      vars:
        # API calls are delegated to the first of these hosts.
        remove_node_speakers: "{{ groups['quorum_remaining_control_plane'] }}"

# Nodes are removed one at a time, so that evicted pods fit on the other nodes. Failed control planes are removed before
# healthy ones, because their etcd members raise the quorum size but cannot vote.
- name: Remove the workers and the failed control planes
  hosts: quorum_remove_worker,quorum_remove_dead_control_plane
  gather_facts: false
  become: true
  serial: 1
  vars: &remove
    # API calls are delegated to the first of these hosts.
    remove_node_speakers: "{{ groups['quorum_remaining_control_plane'] }}"
    remove_node_load_balancers: "{{ hostvars[groups['quorum_remaining_control_plane'][0]].quorum_plan.load_balancer.hosts }}"
    remove_node_local_etcd: "{{ not hostvars[groups['quorum_remaining_control_plane'][0]].quorum_plan.etcd.external }}"
  roles:
    - role: quorum.kubernetes.remove_node

# One at a time: etcd must be healthy before the next member leaves.
- name: Remove the control planes
  hosts: quorum_remove_control_plane
  gather_facts: false
  become: true
  serial: 1
  vars: *remove
  roles:
    - role: quorum.kubernetes.remove_node

- name: Report the result of the removal
  hosts: quorum_remaining_control_plane[0]
  gather_facts: false
  become: true
  vars: *remove
  tasks:
    - name: Verify the cluster and list the remaining steps
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: report

# The lock is released on the control plane on which it was acquired, even if that host has just been removed.
- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml
