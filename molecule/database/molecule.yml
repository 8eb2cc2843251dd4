# PostgreSQL on local volumes is upgraded, patched, reconfigured, rotated and repaired with its cluster.
# Kubelets before 1.35 make pods unready when they restart, so this scenario starts from 1.33.
---
ansible:
  env:
    LAB_TOPOLOGY: compact
    LAB_KUBERNETES: 1.33.4
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/database
