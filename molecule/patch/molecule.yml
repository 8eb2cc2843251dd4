# All hosts of an HA cluster are patched and rebooted under load, and every playbook runs the user's hooks.
# The tests run the playbooks themselves.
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
  directory: ../../tests/clusters/patch
