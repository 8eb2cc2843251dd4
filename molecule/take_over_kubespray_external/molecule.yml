# A cluster with kubespray's layout and a dedicated etcd host is adopted. lb1 is that host, and no load balancer.
# The tests build it and run the playbooks themselves.
---
ansible:
  env:
    LAB_NAME: test-kubespray-external  # the default would exceed 32 characters
    LAB_TOPOLOGY: pair
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/kubespray/before ../../tests/clusters/kubespray/external
    - destroy
