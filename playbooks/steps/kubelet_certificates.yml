---
# Before kubelets ask for certificates: until they have one, nobody can read the logs of their pods.

- name: Approve certificates of kubelets
  hosts: "{{ groups['quorum_kubelet_certificates'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start or remove what approves them
      ansible.builtin.import_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates

- name: Tell the control planes that --limit leaves out about new nodes
  hosts: "{{ [] if 'quorum_first' in groups else (groups['quorum_planned'] | default([]))[:1] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __approvers: >-
      {{ quorum_plan.hosts | dict2items | selectattr('value.state', 'equalto', 'complete')
         | selectattr('value.groups', 'contains', 'quorum_kubelet_certificates') | map(attribute='key') }}
  tasks:
    - name: Update their list of nodes
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: certificates
        apply:
          delegate_to: "{{ __approver }}"
      loop: "{{ __approvers if quorum_plan.kubelets else [] }}"
      loop_control:
        loop_var: __approver
