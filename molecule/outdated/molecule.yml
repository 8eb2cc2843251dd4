# A manually built cluster of 1.31 with unmanaged runtimes is adopted under load, operated, and hands containerd over.
# The tests build it and run the playbooks themselves.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    LAB_KUBERNETES: 1.31.4
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/outdated
