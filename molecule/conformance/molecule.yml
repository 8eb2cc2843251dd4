# Kubernetes' conformance tests and kubeadm's e2e tests run on an HA cluster with the hardening profile.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - create
    - side_effect ../hardened_addons/harden.yml
    - converge
    - verify ../../tests/clusters/conformance
    - destroy
verifier:
  options:
    exitfirst: false  # its tests are independent
