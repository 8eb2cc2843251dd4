# A cluster is hardened from its installation on. Cilium and all add-ons work under the profile.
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
    - side_effect harden.yml
    - converge
    - idempotence
    - verify ../../tests/clusters/cluster/test_network.py
    - verify ../../tests/clusters/addons
    - destroy
