---
- name: Remove the nodes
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

    - name: Delete the cluster's nodes
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - "{{ lookup('ansible.builtin.env', 'LAB_MODULE') }}"
          - down
          - --topology={{ lookup('ansible.builtin.env', 'LAB_TOPOLOGY') }}
          - --name={{ lookup('ansible.builtin.env', 'LAB_NAME') | replace('_', '-') }}
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true

    - name: Remove the inventory link
      ansible.builtin.file:
        path: "{{ __folder }}/lab"
        state: absent
