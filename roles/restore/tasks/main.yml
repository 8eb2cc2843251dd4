---
# This changes nothing in the cluster. All hosts are checked before the first one changes.
- name: Require the cluster name as confirmation
  ansible.builtin.assert:
    that: restore_confirm == restore_cluster
    fail_msg: >-
      E2362 the restore of cluster {{ restore_cluster }} needs confirmation, because all changes since the backup will be lost.
      Fix: to confirm, run again with -e kube_confirm_restore={{ restore_cluster }}
    quiet: true
  run_once: true

- name: Check that the backup exists
  ansible.builtin.assert:
    that: (restore_backup or restore_from_repository) | length > 0 and __restore_missing | length == 0
    fail_msg: >-
      E2363 {{ __restore_missing | join(' and ') ~ ' is not a file on the controller'
      if __restore_missing else 'no backup was specified' }}.
      Fix: specify the backup with -e kube_restore_backup=FILE or -e kube_restore_from_repository=latest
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
    that: restore_can_keep_etcd | bool and restore_snapshot | length == 0
    fail_msg: >-
      E2365 kube_restore_keep_etcd applies only if etcd is external, all control planes are lost and no snapshot is specified.
      Fix: if such a restore was interrupted, run cluster.yml; or unset that variable to restore the etcd data from the backup or snapshot
    quiet: true
  run_once: true
  when: restore_keep_etcd | bool

# Check mode cannot copy the backup to the host, so it only compares the keys.
- name: Unpack and verify the backup
  ansible.builtin.include_tasks: open.yml
  when: not ansible_check_mode

- name: Compare the keys in check mode
  ansible.builtin.include_tasks: compare.yml
  when: ansible_check_mode
