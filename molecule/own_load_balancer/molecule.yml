# Three control planes behind a load balancer that the collection does not manage.
# Then the machines form two sites, and one is restored onto the other. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - verify ../../tests/clusters/other_site
    - destroy
verifier:
  directory: ../../tests/clusters/own_load_balancer
