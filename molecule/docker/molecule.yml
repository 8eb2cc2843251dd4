# A cluster on Docker Engine, whose worker moves to containerd. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: small
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/docker
