# The current playbooks run on a cluster, a backup and a bundle of commit 8a4800f6, then on what 73046c7b and 70bc996 leave.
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
