---
bugfixes:
  - Encrypting Secrets no longer fills etcd. The rewrite compacts as it goes, and stops before the quota (E2595) or at a rejection.
  - The check of a changed EncryptionConfiguration (E2590) covers all resources, including wildcards and custom resources.
  - The snapshot timer deletes its oldest snapshots before the disk fills, and no snapshot or backup may cause DiskPressure (E2346).
  - Retention in a restic repository is skipped instead of failing while another host uploads.
  - backup.yml - skips a dangling symlink in the PKI directory with a warning.
minor_changes:
  - Preflight checks warn if a defragmentation may outlast etcd's liveness probe (W1380), or the snapshots cannot fit (W1381).
