---
# Runs before kubelets request serving certificates: kubectl logs fails for a node until its request is approved.

- name: Set up approval of kubelet serving certificates
  hosts: quorum_kubelet_certificates
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install or remove the certificate approver
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates

- name: Update the certificate approvers that --limit excludes
  hosts: quorum_delegating
  gather_facts: false
  become: true
  tasks:
    - name: Update the approver's list of nodes
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates
        apply:
          delegate_to: "{{ __approver }}"
      loop: >-
        {{ quorum_plan.hosts | dict2items | selectattr('value.state', 'equalto', 'complete')
           | selectattr('value.groups', 'contains', 'quorum_kubelet_certificates') | map(attribute='key') if quorum_plan.kubelets else [] }}
      loop_control:
        loop_var: __approver
