# DNS settings, manifests and an external cloud provider, through an upgrade. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/dns
