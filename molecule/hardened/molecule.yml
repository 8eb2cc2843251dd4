# A running HA cluster is hardened under load, has a control plane replaced, is upgraded, and is restored from restic.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify ../../tests/clusters/hardened/enable ../../tests/clusters/hardened/lifecycle
    - destroy
