---
# Runs before kubelets request serving certificates: kubectl logs fails for a node until its request is approved.

- name: Set up approval of kubelet serving certificates
  hosts: "{{ groups['quorum_kubelet_certificates'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install or remove the certificate approver
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates

- name: Update the certificate approvers that --limit excludes
  hosts: "{{ [] if 'quorum_first' in groups else (groups['quorum_planned'] | default([]))[:1] }}"
  gather_facts: false
  become: true
  vars:
    __approvers: >-
      {{ quorum_plan.hosts | dict2items | selectattr('value.state', 'equalto', 'complete')
         | selectattr('value.groups', 'contains', 'quorum_kubelet_certificates') | map(attribute='key') }}
  tasks:
    - name: Update the approver's list of nodes
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates
        apply:
          delegate_to: "{{ __approver }}"
      loop: "{{ __approvers if quorum_plan.kubelets else [] }}"
      loop_control:
        loop_var: __approver
