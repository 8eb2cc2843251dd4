---
# Set labels and taints, wait until the cluster is healthy, fetch the admin kubeconfig.

- name: Finalize the cluster
  hosts: "{{ groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.handover
      when: not ansible_check_mode or quorum_plan.can_check_cluster

- name: Finalize the hosts when --limit excludes all control planes
  hosts: "{{ [] if 'quorum_first' in groups else (groups['quorum_planned'] | default([]))[:1] }}"
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.handover
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      when: not ansible_check_mode or quorum_plan.can_check_cluster
