---
# The first release of this collection could leave an unpacked backup behind if a restore was killed. Remove that directory,
# unless it also contains files of other tools.
- name: Legacy cleanup | Check for a backup that an older version of this collection unpacked
  quorum.kubernetes.builtin_stat:
    path: "{{ __restore_legacy_directory }}/opened/secrets.sealed"
  register: __restore_legacy_backup

- name: Legacy cleanup | Check for unrelated files in that directory
  quorum.kubernetes.builtin_find:
    paths: "{{ __restore_legacy_directory }}"
    excludes: [opened, .open-*, "*.tar"]
    file_type: any
    hidden: true
  register: __restore_unrelated_files
  when: __restore_legacy_backup.stat.exists

- name: Legacy cleanup | Remove the leftover directory
  quorum.kubernetes.builtin_file:
    path: "{{ __restore_legacy_directory }}"
    state: absent
  when: __restore_legacy_backup.stat.exists and __restore_unrelated_files.matched == 0
