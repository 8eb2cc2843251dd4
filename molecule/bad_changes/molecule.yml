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
    - verify ../../tests/clusters/bad_changes/test_wrong_settings.py
    - verify ../../tests/clusters/bad_changes/test_partial_runs.py
    - destroy
