# What --check --diff predicts, on bare hosts and on a running cluster. The tests run the playbook.
---
ansible:
  env:
    LAB_TOPOLOGY: single
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/check_mode
