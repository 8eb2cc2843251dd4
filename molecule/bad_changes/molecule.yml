# Wrong changes are applied to a highly available cluster while clients use its API and a Service.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/bad_changes/wrong_settings
    - verify ../../tests/clusters/bad_changes/partition
    - verify ../../tests/clusters/bad_changes/partial_runs
    - destroy
