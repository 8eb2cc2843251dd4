# Prometheus scrapes three hardened control planes. Their etcd is defragmented, filled up and recovered.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/defrag  # builds the cluster with its own variables
    - destroy
