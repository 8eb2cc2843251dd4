---
# Install the add-ons and tools that the inventory lists, and remove the others.

- name: Install and remove add-ons
  hosts: quorum_addons
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the add-ons in kube_addons and remove the others
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
      when:
        - not ansible_check_mode or quorum_plan.can_check_cluster or __purpose | default('') == 'upgrade'
        - not (ansible_check_mode and __host_bundle.lacks_files | default(false))  # check mode has not transferred them

- name: Install and remove tools
  hosts: quorum_tools
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the tools in kube_tools and remove the others
      ansible.builtin.include_role:
        name: quorum.kubernetes.addons
        tasks_from: tools
