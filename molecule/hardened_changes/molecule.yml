# The files of a hardened cluster are reloaded, rolled back and edited manually. Then the features are turned off.
---
ansible:
  env:
    LAB_TOPOLOGY: single
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify ../../tests/clusters/hardened/enable ../../tests/clusters/hardened/reconfigure
    - destroy
