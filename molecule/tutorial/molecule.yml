# The commands of docs/tutorial.md, run with the installed archive on the three control planes. The worker is unused.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/tutorial
