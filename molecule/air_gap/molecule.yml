# Minimal Debian 13 and 12 hosts that reach only each other are installed, extended, restored and upgraded from bundles.
# They have no gateway and no name server. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: edge
    LAB_OS: mixed
    LAB_KUBERNETES: before
    LAB_AIR_GAP: "true"
    LAB_TRAITS: no-gateway,no-name-server
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/air_gap
