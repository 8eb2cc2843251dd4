---
- name: Create the nodes
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __lab:
      - "{{ ansible_playbook_python }}"
      - -m
      - "{{ lookup('ansible.builtin.env', 'LAB_MODULE') }}"
    __system: [--os, "{{ lookup('ansible.builtin.env', 'LAB_OS') }}"]
    __network: [--network, "{{ lookup('ansible.builtin.env', 'LAB_NETWORK') }}"]
    __addons: "{{ ['--addons'] if lookup('ansible.builtin.env', 'LAB_ADDONS') else [] }}"
    __kubernetes: "{{ lookup('ansible.builtin.env', 'LAB_KUBERNETES') }}"
    __version: "{{ ['--kubernetes', __kubernetes] if __kubernetes else [] }}"
    __source: "{{ ['--source', 'bundle'] if lookup('ansible.builtin.env', 'LAB_AIR_GAP') else [] }}"
    __names: "{{ lookup('ansible.builtin.env', 'LAB_TRAITS') }}"
    __traits: "{{ ['--traits', __names] if __names else [] }}"
    __cluster:
      - --topology
      - "{{ lookup('ansible.builtin.env', 'LAB_TOPOLOGY') }}"
      - --name
      - "{{ lookup('ansible.builtin.env', 'LAB_NAME') | replace('_', '-') }}"
  tasks:
    - name: Start the nodes of the topology
      ansible.builtin.command:
        argv: "{{ __lab + ['up'] + __cluster + __system + __network + __addons + __version + __source + __traits }}"
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true

    - name: Get the inventory's path
      ansible.builtin.command:
        argv: "{{ __lab + ['inventory'] + __cluster }}"
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      register: __inventory
      changed_when: false

    - name: Link the inventory into the scenario's directory
      ansible.builtin.file:
        src: "{{ __inventory.stdout_lines[-1] | dirname }}"
        dest: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/lab"
        state: link
        force: true
