---
- name: Beside | Find the snapshots on the hosts
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ inventory_hostname }}"
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ kube_backup_directory }}"
    namespaces: "{{ [] if kube_restore_snapshot else __restore_namespaces }}"
  register: __restore_on_host
  when: __restore_is_on_hosts

- name: Beside | Check that a host has the snapshot
  ansible.builtin.assert:
    that: __restore_selected | length > 0
    fail_msg: >-
      E2363 no snapshot on the reachable hosts
      {{ 'matches ' ~ kube_restore_snapshot if kube_restore_snapshot
         else 'is from ' ~ __restore_origin_times[0] ~ ', whose restore is unfinished' if __restore_origin_times
         else 'has the namespace ' ~ __restore_namespaces | join(' and ') if __restore_namespaces else 'exists' }}.
      Fix: use a name that restore.yml --tags list shows, or a backup with -e kube_restore_backup=FILE
    quiet: true
  run_once: true
  when: __restore_is_on_hosts

- name: Beside | Open the backup on one control plane
  vars:
    __restore_holder: "{{ __restore_selected[0].host if __restore_is_on_hosts else '' }}"
    __restore_is_local: "{{ __restore_holder != '' and 'control_plane' in quorum_plan.hosts[__restore_holder].roles }}"
  block:
    - name: Beside | Fetch the snapshot from its etcd host
      ansible.builtin.include_tasks: fetch.yml
      when: __restore_is_on_hosts and not __restore_is_local

    - name: Beside | Open the backup with a private API server
      quorum.kubernetes.open_backup:
        cluster: "{{ kube_cluster_name }}"
        directory: "{{ kube_backup_directory }}"
        etcd:
          version: "{{ __quorum_etcd_version }}"
          url: "{{ kube_etcd_archive_url }}"
          checksum: "{{ kube_etcd_archive_checksum or '' }}"
        proxy: "{{ quorum_proxy }}"
        backup: "{{ __restore_backup }}"
        backup_id: "{{ __restore_backup_id }}"
        repository: "{{ quorum_backup_repository if __restore_backup_id else '' }}"
        passphrase: "{{ __quorum_backup_passphrase }}"
        snapshot: "{{ __restore_selected[0].path if __restore_is_local else __restore_snapshot_source }}"
        uploads: "{{ [__restore_backup and 'backup', not __restore_is_local and __restore_snapshot_source and 'snapshot'] | select }}"
        namespaces: "{{ __restore_namespaces }}"
        empty_claims: "{{ (kube_confirm_empty_claims or '').split(',') | map('trim') | select }}"
      when: inventory_hostname == (__restore_holder if __restore_is_local else quorum_plan.first_control_plane)
  always:
    - name: Beside | Remove the snapshot from the controller
      ansible.builtin.import_tasks: fetched.yml
