---
# Write the files that API server flags refer to, before the API server starts. Running control planes receive changed
# files in cluster_reconfigure.yml, together with their flags.

- name: Distribute the encryption key
  hosts: quorum_encryption_key
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Generate or copy the key
      ansible.builtin.include_role:
        name: quorum.kubernetes.security
        tasks_from: key

- name: Write the files of new control planes
  hosts: quorum_control_plane_files
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Write the files
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: files

- name: Copy the user's static pods and files to new control planes
  hosts: quorum_copy_files
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Copy the files
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: copy
