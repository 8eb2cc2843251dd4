# The default path of `make lab`, with the lab's mirror under the names of the public repositories. The tests run make.
---
ansible:
  env:
    LAB_TOPOLOGY: single
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/public
