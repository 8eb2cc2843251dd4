# The same as the scenario defrag, with external etcd.
# The first test builds the cluster, with its own variables.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/defrag
    - destroy
