---
# Set labels and taints, wait until the cluster is healthy, fetch the admin kubeconfig.

- name: Finalize the cluster
  hosts: quorum_first
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.handover
      when: not ansible_check_mode or quorum_plan.can_check_cluster

- name: Finalize the hosts when --limit excludes all control planes
  hosts: quorum_delegating
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.handover
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      when: not ansible_check_mode or quorum_plan.can_check_cluster
