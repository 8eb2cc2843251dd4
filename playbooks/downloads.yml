---
# List every package, image and file that a mirror needs for this inventory. Needs no cluster and no connection to a host.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: downloads
    __warnings: false

- name: List the downloads
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: List the packages, images and files
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: downloads
