---
- name: Data | Restore the data of this member
  when: not ansible_check_mode
  block:
    - name: Data | Restore this member from the snapshot
      quorum.kubernetes.etcd_restore:
        snapshot: "{{ __restore_unpacked_backup.snapshot }}"
        expected: "{{ __restore_unpacked_backup.manifest.snapshot }}"
        name: "{{ restore_name }}"
        members: "{{ restore_members }}"
        token: "{{ __restore_token }}"
        data_directory: "{{ restore_data_directory }}"
        owner: "{{ restore_owner }}"
        replace: true
        bump_revision: "{{ __restore_revision_bump }}"
  always:
    - name: Data | Remove the unpacked backup
      ansible.builtin.include_tasks: clean.yml
