# The current playbooks run on a cluster and a backup of commit 73046c7b, then on those of 70bc996.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    QUORUM_RELEASED_COMMIT: 70bc996
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/released_unchanged
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/released
