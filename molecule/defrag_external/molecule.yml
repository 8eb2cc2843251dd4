# The same as the scenario defrag, with external etcd.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/defrag  # builds the cluster with its own variables
    - destroy
