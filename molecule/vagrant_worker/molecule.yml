# A virtual machine joins a control plane in a container, and gets a kernel update. The tests run the playbooks.
# Without KVM, a control plane would leave the machine no CPU time for that.
---
ansible:
  env:
    LAB_TOPOLOGY: single
    QUORUM_PATIENCE: "15"
  playbooks:
    destroy: destroy.yml
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/kernel_update
    - destroy
