# A cluster with the layout of kubespray 2.28, containerd 2.0 and kubeadm's etcd is adopted.
# The tests build it and run the playbooks themselves.
---
ansible:
  env:
    LAB_TOPOLOGY: workers
    LAB_KUBERNETES: 1.32.3
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/kubespray/before ../../tests/clusters/kubespray/external
    - destroy
