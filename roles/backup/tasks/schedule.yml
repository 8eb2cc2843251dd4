---
- name: Schedule | Install restic
  ansible.builtin.import_tasks: restic.yml
  when: __backup_uploads

- name: Schedule | Collect the external etcd CA for uploaded backups
  when: __backup_uploads and __backup_etcd_hosts | length > 0
  block:
    - name: Schedule | Encrypt the external etcd CA
      quorum.kubernetes.sealed_files:
        paths: ["{{ __backup_etcd_ca }}.crt", "{{ __backup_etcd_ca }}.key"]
        passphrase: "{{ (quorum_backup_repository | from_json).password }}"
      delegate_to: "{{ __backup_etcd_host }}"
      loop: "{{ __backup_etcd_hosts | reject('in', quorum_plan.unreachable | default([])) }}"
      loop_control: {loop_var: __backup_etcd_host}
      register: __backup_etcd_files
      any_errors_fatal: false  # it would override ignore_unreachable
      ignore_unreachable: true  # one host with the key is enough

    - name: Schedule | Check that a host has the CA key
      ansible.builtin.assert:
        that: __backup_etcd_archives | length > 0 or ansible_check_mode
        fail_msg: >-
          E2359 {{ __backup_etcd_ca }}.key was not found on any reachable etcd host. Uploaded backups need it to restore etcd.
          Fix: start the host that has the key, or restore the key from an earlier backup
        quiet: true

# _plan/snapshots.py derives the same options, and skips this host if its timer is up to date.
- name: Schedule | Install or remove the etcd snapshot timer
  quorum.kubernetes.etcd_snapshot_timer:
    state: "{{ 'present' if __backup_has_timer else 'absent' }}"
    schedule: "{{ kube_etcd_snapshot_schedule }}"
    cluster: "{{ __backup_cluster }}"
    directory: "{{ kube_backup_directory }}"
    keep: "{{ kube_etcd_snapshot_keep | int if __backup_is_member else 1 }}"
    etcd_version: "{{ __quorum_etcd_version }}"
    external_etcd: "{{ backup_external_etcd }}"
    repository: "{{ quorum_backup_repository if __backup_uploads else '' }}"
    etcd_ca: "{{ __backup_etcd_archives | first | default('') }}"
    initialize: "{{ not __is_restored | default(false) }}"  # a restore from a file must not depend on the repository
  # Two hosts must not create the repository at the same time, and the members of a busy etcd should not all save at once.
  throttle: "{{ 1 if quorum_backup_repository or quorum_plan.initialized | default(true) else 0 }}"
