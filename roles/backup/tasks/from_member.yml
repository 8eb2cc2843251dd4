---
- name: From member | Read the revisions of all surviving members and snapshots
  quorum.kubernetes.member_backup:
    step: inspect
    name: "{{ __backup_server }}"
    cluster: "{{ __backup_cluster }}"
    directory: "{{ kube_backup_directory }}"
  delegate_to: "{{ __backup_server }}"
  loop: "{{ __backup_servers | default([inventory_hostname]) }}"
  loop_control: {loop_var: __backup_server}
  register: __backup_inspected

- name: From member | Encrypt the keys of a control plane
  quorum.kubernetes.member_backup:
    step: keys
    name: "{{ inventory_hostname }}"
    cluster: "{{ __backup_cluster }}"
    passphrase: "{{ __quorum_backup_passphrase }}"
    host_archives: "{{ backup_more_secrets }}"
  delegate_to: "{{ quorum_plan.first_control_plane if backup_external_etcd | bool else inventory_hostname }}"
  register: __backup_keys

- name: From member | Write the backup
  block:
    - name: From member | Download etcd, which a stacked member has only as an image
      quorum.kubernetes.etcd_release:
        version: "{{ __quorum_etcd_version }}"
        url: "{{ kube_etcd_archive_url }}"
        checksum: "{{ kube_etcd_archive_checksum or '' }}"
        programs: [etcd, etcdutl]
        directory: "{{ __backup_binaries }}"
        proxy: "{{ quorum_proxy }}"
      when: not backup_external_etcd | bool

    - name: From member | Back up a copy of the member's data
      quorum.kubernetes.member_backup:
        step: write
        name: "{{ inventory_hostname }}"
        cluster: "{{ __backup_cluster }}"
        directory: "{{ kube_backup_directory }}"
        passphrase: "{{ __quorum_backup_passphrase }}"
        control_plane: "{{ __backup_keys.control_plane }}"
        revisions: "{{ __backup_inspected.results | map(attribute='revisions') | combine }}"
        binaries: "{{ '/usr/local/bin' if backup_external_etcd | bool else __backup_binaries }}"
      register: __backup_result
  always:
    - name: From member | Remove the downloaded etcd
      quorum.kubernetes.builtin_file:
        path: "{{ __backup_binaries }}"
        state: absent
      vars: {__quorum_cleanup: true}

- name: From member | Fetch the backup
  ansible.builtin.include_tasks: fetch.yml
  when: backup_fetch_directory | length > 0 and not ansible_check_mode

- name: From member | Show how recent the backup is
  ansible.builtin.debug:
    msg:
      - "Backup: {{ __backup_location }}"
      - >-
        Revision {{ __backup_result.manifest.snapshot.revision }}, newest Lease renewal {{ __backup_result.newest_renewal or 'unknown' }}.
        Later writes are missing, even if they were acknowledged.
      - Keep the lost hosts powered off until they are wiped. Together they could form a second cluster.
  when: not ansible_check_mode
