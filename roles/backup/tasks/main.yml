---
- name: Check the passphrase before anything is installed
  ansible.builtin.assert:
    that:
      - __quorum_backup_passphrase | string | length >= 12
      - (__quorum_backup_passphrase | string).split('\n') | length == 1
    fail_msg: >-
      E2350 kube_backup_passphrase, or KUBE_BACKUP_PASSPHRASE in the environment,
      {{ 'is too short or has a line break' if __quorum_backup_passphrase else 'is not set' }}.
      Fix: set one of them to a line of at least 12 characters. In the inventory, encrypt it with ansible-vault
    quiet: true

- name: Check the version of kubespray's etcdutl
  quorum.kubernetes.etcd_release:
    version: "{{ __backup_etcdutl_version }}"
    checksum: "{{ kube_etcd_archive_checksum or '' }}"
    programs: [etcdutl]
  check_mode: true
  changed_when: false  # only reads the version
  register: __backup_kubespray_tools
  when: quorum_plan.kubespray | default({}) | length > 0

- name: Install etcdutl, which verifies the snapshot
  quorum.kubernetes.etcd_release:
    version: "{{ __backup_etcdutl_version }}"
    url: "{{ kube_etcd_archive_url }}"
    checksum: "{{ kube_etcd_archive_checksum or '' }}"
    programs: [etcdutl]
    directory: "{{ __backup_etcdutl_directory }}"
    proxy: "{{ quorum_proxy }}"
  when: __backup_kubespray_etcdutl == '' or __backup_etcdutl_is_old

- name: Read the user's static pods and files
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: export
  when: __backup_other_servers | length > 0

- name: Back up the cluster
  quorum.kubernetes.cluster_backup:
    cluster: "{{ __backup_cluster }}"
    directory: "{{ kube_backup_directory }}"
    keep: "{{ kube_backup_keep }}"
    passphrase: "{{ __quorum_backup_passphrase }}"
    host_archives: "{{ backup_more_secrets }}"
    require_etcd_ca: "{{ __backup_requires_etcd_ca | default(false) }}"
    exports: "{{ __backup_exports }}"
    etcdutl: "{{ __backup_etcdutl_directory }}/etcdutl"
  register: __backup_result

- name: Fetch the backup
  ansible.builtin.include_tasks: fetch.yml
  when: backup_fetch_directory | length > 0 and not ansible_check_mode

- name: Show where the backup is
  ansible.builtin.debug:
    msg: "Backup: {{ __backup_location }}"
  when: not ansible_check_mode

# The upload is last, so that the local and the fetched backup exist even if it fails.
- name: Copy the backup to the repository
  when: quorum_backup_repository | length > 0
  block:
    - name: Install restic
      ansible.builtin.import_tasks: restic.yml

    - name: Upload the backup
      quorum.kubernetes.backup_repository:
        repository: "{{ quorum_backup_repository }}"
        cluster: "{{ __backup_cluster }}"
        upload: "{{ __backup_result.path }}"
        passphrase: "{{ __quorum_backup_passphrase }}"
