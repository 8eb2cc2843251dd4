# make upstream and make native, with the lab's mirror under the names of the public repositories. The tests run make.
---
ansible:
  env:
    LAB_TOPOLOGY: single
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/workflows
