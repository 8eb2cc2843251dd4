# Adoption of three control planes behind a manually configured haproxy and keepalived.
# Then, on new machines, a cluster with its own static pods is adopted, upgraded, rotated and restored.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
    - create
    - verify ../../tests/clusters/static_pods
    - destroy
verifier:
  directory: ../../tests/clusters/take_over
