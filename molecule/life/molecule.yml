# A cluster's lifecycle under load: upgrade from the previous minor version, scale-up, replacement of a control plane,
# certificate renewal, scale-down and reset. Some runs are killed and resumed.
# The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: life
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/life
