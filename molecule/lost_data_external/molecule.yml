# External etcd members lose their data, and never vote without their acknowledged writes.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/lost_data
    - destroy
