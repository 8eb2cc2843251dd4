# Three hosts with all roles, names and two interfaces keep their addresses through a reboot and a restore.
# The holder of the virtual IP is maintained, patched, killed and replaced under load.
# The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: compact
    LAB_TRAITS: names,loopback-name,second-interface
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/addresses
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/compact
