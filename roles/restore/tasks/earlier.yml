---
# The first release unpacked backups in a directory that other tools may use too. Killed runs left etcd data there.
- name: Earlier | Check for a backup that the first release unpacked
  ansible.builtin.stat:
    path: "{{ __restore_earlier_folder }}/opened/secrets.sealed"
  register: __restore_earlier

- name: Earlier | Check for unrelated files in that directory
  ansible.builtin.find:
    paths: "{{ __restore_earlier_folder }}"
    excludes: [opened, .open-*, "*.tar"]
    file_type: any
    hidden: true
  register: __restore_others
  when: __restore_earlier.stat.exists

- name: Earlier | Remove the leftover directory
  ansible.builtin.file:
    path: "{{ __restore_earlier_folder }}"
    state: absent
  when: __restore_earlier.stat.exists and __restore_others.matched == 0
