# `make lab` inside a virtual machine, which has cgroup v2 and swap like a laptop. The tests run make.
---
ansible:
  env:
    LAB_MODULE: lab.vm
    LAB_TOPOLOGY: single
    QUORUM_MEMORY: "4096"
    QUORUM_PATIENCE: "15"
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/nested_lab
