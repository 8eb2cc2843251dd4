# An upgrade is tried, rolled back, tried again and committed, under load. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/trial
