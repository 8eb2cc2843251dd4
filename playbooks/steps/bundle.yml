---
- name: Transfer the bundle
  hosts: quorum_bundle_transfer
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_bundle_transfer') }}"
  tasks:
    - name: Transfer what the host lacks
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: bundle
