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
    more_secrets: "{{ backup_more_secrets }}"
  register: __backup_result

- name: Fetch the backup
  ansible.builtin.include_tasks: fetch.yml
  when: backup_fetch_directory | length > 0 and not ansible_check_mode
