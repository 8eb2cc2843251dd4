# A cluster with applications and policies is reconfigured, hardened, patched, upgraded, rotated, restored and restarted.
---
ansible:
  env:
    LAB_TOPOLOGY: workers
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/in_use
