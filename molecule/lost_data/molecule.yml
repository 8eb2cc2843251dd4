# etcd members lose their data under load, and cluster.yml replaces them.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/lost_data
    - destroy
