# A control plane and a worker that were installed by kubeadm's documented procedure are adopted.
# The tests build the cluster and run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_KUBERNETES: 1.36.3
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/take_over
