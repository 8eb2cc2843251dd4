# All certificates of a cluster with external etcd, two control planes and a worker expire, and are renewed.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify ../../tests/clusters/certificates
    - idempotence
    - destroy
