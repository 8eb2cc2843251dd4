# A cluster is hardened from its installation on. Cilium and all add-ons work under the profile, after a key rotation.
---
ansible:
  env:
    LAB_TOPOLOGY: workers
    LAB_NETWORK: cilium
    LAB_ADDONS: "true"
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect harden.yml
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/rotate/intermediate
    - verify ../../tests/clusters/addons
    - destroy
