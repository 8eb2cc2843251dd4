# Packages, runtimes, kubelet settings of single nodes and graceful shutdown. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_KUBERNETES: before
    LAB_OS: debian13  # Debian 12's crun is too old for containerd 2.4
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/nodes
