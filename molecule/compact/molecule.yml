# Three hosts with all roles. The holder of the virtual IP is maintained, patched, killed and replaced under load.
# The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: compact
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/compact
