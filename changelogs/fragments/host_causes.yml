---
bugfixes:
  - >-
    A problem with the SSH login, a host key, sudo, Python or Vault gets one message with its fix for all hosts that have it. A
    forgotten ``-K`` got the advice to reinstall the control plane nodes and restore a backup.
  - If no host responds, the advice is to check the controller's network and the inventory's addresses first.
  - "``reset.yml`` and ``kubeconfig.yml`` skip a host on which sudo fails, as they skip an unreachable one."
  - The deadlines of calls follow ``ansible_timeout``. A healthy host was declared lost if SSH and sudo took more than ten seconds.
  - >-
    Backups are fetched and uploaded also if ``.bashrc`` prints text or the SSH user's home directory is not writable.
    ``backup.yml`` failed with "checksum mismatch".
  - "``check.yml`` no longer reports a running container as crashed after a planned restart, a reboot or a single exit."
