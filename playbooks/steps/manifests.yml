---
# Runs after the joins, because webhooks need nodes, and before the final health check, which may need a cloud controller.

# The pods of the manifests may select labels, must respect taints, and are rejected without their RuntimeClass.
- name: Prepare the nodes for your own manifests
  hosts: "{{ groups['quorum_manifests'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Set labels, taints and RuntimeClasses
      ansible.builtin.include_role:
        name: quorum.kubernetes.handover
        tasks_from: nodes
      when: not ansible_check_mode  # the final step reports them

- name: Apply your own manifests
  hosts: "{{ groups['quorum_manifests'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Apply the manifests
      ansible.builtin.include_role:
        name: quorum.kubernetes.manifests
      when: not ansible_check_mode or quorum_plan.can_check_cluster
