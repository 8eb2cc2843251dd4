---
minor_changes:
  - cluster_backup - warns if a backup lacks the CA key of managed external etcd, and fails with ``require_etcd_ca``.
bugfixes:
  - An etcd member that is cut off from the quorum is named (E1348, W1349). The others are not blamed, and no restore is advised.
  - A restore reissues a kubelet certificate that a replaced CA has signed, and writes keys atomically.
  - A restore with ``kube_restore_keep_etcd`` can be repeated until all control planes have joined.
  - Retention keeps the new backup, snapshot or upload if the host's clock is behind.
  - A run whose lock was taken over does not get it back after the control planes have rebooted.
  - Warnings of other admission policies no longer count as Pod Security violations (E2594).
