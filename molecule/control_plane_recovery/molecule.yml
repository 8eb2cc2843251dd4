# Three control planes with stacked etcd: one is replaced, and a backup is restored before and after the loss of all.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/lock
    - verify ../../tests/clusters/etcd
    - verify ../../tests/clusters/restore
    - verify ../../tests/clusters/recovery
    - verify ../../tests/clusters/survivor
    - destroy
