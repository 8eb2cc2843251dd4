# The other control planes get the PKI when they join, but kubeadm does not copy an EncryptionConfiguration or managed files.
---
- name: PKI | Undo key rotations since the backup
  ansible.builtin.include_tasks: keys.yml

- name: PKI | Restore the PKI, the EncryptionConfiguration and missing managed files
  ansible.builtin.include_tasks: secrets.yml
  vars:
    restore_secrets: "{{ ['/etc'] if inventory_hostname in __restore_plan.phases.pki else [] }}"
  when: >-
    inventory_hostname in __restore_plan.phases.pki or __restore_unpacked_backup.encryption_config | default([]) | length > 0
    or __restore_unpacked_backup.managed_files | default([]) | length > 0

- name: PKI | End a rotation that was in progress when the backup was taken
  ansible.builtin.include_tasks: keys.yml
  when: inventory_hostname in __restore_plan.phases.pki

- name: PKI | Restore the user's static pods and files
  ansible.builtin.include_tasks: unmanaged.yml
  vars:
    __restore_step: restore
  when: __restore_unpacked_backup.manifest.unmanaged is defined
