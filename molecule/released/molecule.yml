# The current playbooks run on the clusters, backups and bundles of 6b798027 and 8a4800f6, then on those of 73046c7b
# and 70bc996.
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
