# Prometheus scrapes three hardened control planes. Their etcd is defragmented, filled up and recovered.
# The first test builds the cluster, with its own variables.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/defrag
    - destroy
