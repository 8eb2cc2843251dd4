---
- name: Turn on the hardening profile
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_become: false
  tasks:
    - name: Add it to the inventory
      ansible.builtin.copy:
        dest: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/lab/group_vars/all/security.yml"
        content: "kube_hardening: cis\n"
        mode: "0600"
