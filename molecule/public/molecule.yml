# The lab's mirror under the names of the public repositories. The tests run `make lab` on cp1, then the README's quick start.
---
ansible:
  env:
    LAB_TOPOLOGY: compact
    LAB_OS: mixed
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/public
