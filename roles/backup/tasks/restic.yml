---
- name: Restic | Install restic
  quorum.kubernetes.host_packages:
    packages:
      - name: restic
      - name: "{{ 'openssh-client' if (quorum_backup_repository | from_json).url is match('sftp:') else 'ca-certificates' }}"
    proxy: "{{ quorum_proxy }}"
