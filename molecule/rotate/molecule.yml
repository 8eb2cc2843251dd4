# All keys of an HA cluster are rotated under load, killed in each stage. Then a worker joins, and Kubernetes is upgraded.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/rotate/under_load
    - destroy
