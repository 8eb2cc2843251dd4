---
- name: Watch the arguments of all processes
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Start the sampler
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - tests.support.inspection.argv_sampler
          - start
          - --folder={{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
