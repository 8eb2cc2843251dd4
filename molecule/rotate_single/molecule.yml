# With one control plane, a rotation is abandoned, another moves to intermediate CAs, and a restore undoes it.
---
ansible:
  env:
    LAB_TOPOLOGY: small
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/rotate/abandon
    - verify ../../tests/clusters/rotate/intermediate
    - verify ../../tests/clusters/rotate/restore
    - destroy
