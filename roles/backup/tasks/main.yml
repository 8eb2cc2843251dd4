---
- name: Install etcdutl, which verifies the snapshot
  quorum.kubernetes.etcd_release:
    version: "{{ backup_etcd_version }}"
    url: "{{ backup_etcd_archive_url }}"
    checksum: "{{ backup_etcd_archive_checksum }}"
    programs: [etcdutl]
    proxy: "{{ quorum_proxy }}"

- name: Back up the cluster
  quorum.kubernetes.cluster_backup:
    cluster: "{{ backup_cluster }}"
    directory: "{{ backup_directory }}"
    keep: "{{ backup_keep }}"
    passphrase: "{{ backup_passphrase }}"
    host_archives: "{{ backup_more_secrets }}"
  register: __backup_result

- name: Fetch the backup
  ansible.builtin.include_tasks: fetch.yml
  when: backup_fetch_directory | length > 0 and not ansible_check_mode

# The upload is last, so that the local and the fetched backup exist even if it fails.
- name: Copy the backup to the repository
  when: quorum_backup_repository | length > 0
  block:
    - name: Install restic
      ansible.builtin.import_tasks: restic.yml

    - name: Upload the backup
      quorum.kubernetes.backup_repository:
        repository: "{{ quorum_backup_repository }}"
        cluster: "{{ backup_cluster }}"
        upload: "{{ __backup_result.path }}"
        passphrase: "{{ backup_passphrase }}"
