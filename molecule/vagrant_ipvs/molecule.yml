# A virtual machine joins with kube-proxy in ipvs mode, and migrates to nftables. The tests run the playbooks.
# The control plane is a container, because an emulated one is too slow.
---
ansible:
  env:
    LAB_TOPOLOGY: single
    QUORUM_PATIENCE: "15"
  playbooks:
    destroy: ../vagrant_worker/destroy.yml
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/ipvs
    - destroy
