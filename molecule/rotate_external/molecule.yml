# The CA of external etcd and the encryption key are rotated under load; hosts are replaced during a rotation.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/rotate/external_etcd
    - destroy
