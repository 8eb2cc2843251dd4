---
- name: Record the state before the second run
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __folder: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
  tasks:
    - name: Stop the process argument sampler
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.support.inspection.argv_sampler, stop, "--folder={{ __folder }}"]
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true

    - name: Record files and processes
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - tests.support.inspection.snapshot
          - --inventory={{ __folder }}/lab/inventory.ini
          - --output={{ __folder }}/before.json
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
