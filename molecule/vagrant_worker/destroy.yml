---
- name: Remove the control plane
  ansible.builtin.import_playbook: ../shared/destroy.yml

- name: Remove the worker
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Remove the virtual machine
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, lab.vm, down, --name=test-worker]
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
