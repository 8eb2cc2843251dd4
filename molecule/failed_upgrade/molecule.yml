# kubeadm fails to upgrade the only etcd member, and cannot roll back its data. The tests run the playbooks.
# Then, on three new control plane nodes, an upgrade fails because of settings, until the inventory is corrected.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/failed_upgrade
