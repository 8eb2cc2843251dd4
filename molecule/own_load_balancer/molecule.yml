# Three control planes behind a load balancer that the collection does not manage.
# The tests run the playbooks.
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
verifier:
  directory: ../../tests/clusters/own_load_balancer
