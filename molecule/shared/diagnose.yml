# Molecule runs this only after a failure: no scenario has the step "cleanup" in its sequence.
---
- name: Diagnose the nodes before they are deleted
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Collect diagnostics from all hosts
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - tests.support.hosts.diagnosis
          - --inventory={{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/lab/inventory.ini
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      register: __diagnosis
      changed_when: false

    - name: Print the diagnostics
      ansible.builtin.debug:
        msg: "{{ __diagnosis.stdout_lines }}"
