# The cluster scales from one control plane to three behind two load balancers. Then the virtual IP changes.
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
  directory: ../../tests/clusters/grow
