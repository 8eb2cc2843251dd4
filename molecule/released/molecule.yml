# The current playbooks run on a cluster and a backup of commit 70bc996. The tests run both versions.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    QUORUM_RELEASED_COMMIT: 70bc996
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/released
