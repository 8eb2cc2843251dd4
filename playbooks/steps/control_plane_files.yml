---
# Write the files that API server flags refer to, before the API server starts. Running control planes receive changed
# files in changes.yml, together with their flags.

- name: Distribute the encryption key
  hosts: "{{ groups['quorum_encryption_key'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Generate or copy the key
      ansible.builtin.include_role:
        name: quorum.kubernetes.security
        tasks_from: key

- name: Write the files of new control planes
  hosts: "{{ groups['quorum_control_plane_files'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Write the files
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: files

- name: Copy the user's static pods and files to new control planes
  hosts: "{{ groups['quorum_copy_files'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Copy the files
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: copy
      when: quorum_host.action == 'join_control_plane'
