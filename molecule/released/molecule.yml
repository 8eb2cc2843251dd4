# The current playbooks run on a cluster, a backup and a bundle of the last release. The tests run both versions.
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
  directory: ../../tests/clusters/released
