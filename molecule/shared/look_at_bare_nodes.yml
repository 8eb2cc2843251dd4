---
- name: Inspect the nodes before the installation
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __folder: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
  tasks:
    - name: Record files, packages and rules
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - tests.support.inspection.traces
          - --inventory={{ __folder }}/lab/inventory.ini
          - --output={{ __folder }}/bare.json
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
