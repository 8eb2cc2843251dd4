# A default HA cluster with certificates of four minutes runs for three lifetimes without a playbook. Then all machines
# are off until everything has expired. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/neglect
  options:
    exitfirst: false  # the power-off needs nothing from the first test
