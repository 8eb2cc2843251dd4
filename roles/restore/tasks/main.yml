---
# This changes nothing in the cluster. All hosts are checked before the first one changes.
- name: Check that the backup exists
  ansible.builtin.assert:
    that: (__restore_has_backup or kube_restore_snapshot is truthy) and __restore_missing | length == 0
    fail_msg: >-
      E2363 {{ __restore_missing | join(' and ') ~ ' is not a file on the controller'
      if __restore_missing else 'no backup was specified' }}.
      Fix: specify the backup with -e kube_restore_backup=FILE, -e kube_restore_from_repository=latest
      or -e kube_restore_snapshot=latest
    quiet: true
  run_once: true

- name: Check that all hosts are reachable
  ansible.builtin.assert:
    that: restore_silent_hosts | length == 0  # the hosts that returned no facts
    fail_msg: >-
      E2364 {{ restore_silent_hosts | join(', ') }} is unreachable or excluded by --limit, so its data cannot be restored.
      Fix: make it reachable, or remove it from the inventory if it is lost
    quiet: true
  run_once: true

- name: Check that the existing etcd data can be kept
  ansible.builtin.assert:
    that: restore_can_keep_etcd | bool and kube_restore_snapshot is falsy
    fail_msg: >-
      E2365 kube_restore_keep_etcd applies only if etcd is external, all control planes are lost and no snapshot is specified.
      Fix: if such a restore was interrupted, run cluster.yml; or unset that variable to restore the etcd data from the backup or snapshot
    quiet: true
  run_once: true
  when: kube_restore_keep_etcd | bool

- name: Select the snapshot
  ansible.builtin.include_tasks: snapshots.yml
  when: __restore_is_on_hosts or not __restore_has_backup

- name: Check that a host has the snapshot
  ansible.builtin.assert:
    that: __restore_selected | length > 0
    fail_msg: >-
      E2363 {{ kube_restore_snapshot or '' }} is neither a file on the controller nor a snapshot of this cluster on its hosts.
      Fix: use a name that restore.yml --tags list shows, or a backup
    quiet: true
  run_once: true
  when: __restore_is_on_hosts

- name: Check that the hosts have the keys if there is no backup
  ansible.builtin.assert:
    that: __restore_hosts_have_keys
    fail_msg: >-
      E2901 a snapshot has no keys, and a control plane that would serve it has lost them, or no etcd host has its CA key.
      Fix: add a backup with -e kube_restore_backup=FILE or -e kube_restore_from_repository=latest
    quiet: true
  run_once: true
  when: not __restore_has_backup

- name: Compare the keys without copying the backup
  ansible.builtin.include_tasks: compare.yml
  vars:
    __restore_is_preview: true
  when: __restore_has_backup and (ansible_check_mode or (kube_confirm_restore != kube_cluster_name and kube_restore_backup is truthy))

# The keys of a backup in the repository are known only after its download, so open.yml asks then.
- name: Require the confirmation
  ansible.builtin.import_tasks: confirm.yml
  run_once: true
  when: ansible_check_mode or kube_restore_from_repository is falsy

- name: Unpack and verify the backup
  ansible.builtin.include_tasks: open.yml
  when: not ansible_check_mode
