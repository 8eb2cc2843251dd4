# Faults are injected into an HA cluster one at a time. The first line of check.yml must name each.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/check
    - verify ../../tests/clusters/damage
    - destroy
verifier:
  options:
    exitfirst: false  # its tests are independent
