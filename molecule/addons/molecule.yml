# All add-ons work after a Kubernetes upgrade, and their removal keeps users' data. Then a worker is cloned and promoted.
---
ansible:
  env:
    LAB_TOPOLOGY: workers
    LAB_ADDONS: "true"
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify ../../tests/clusters/downloads
    - verify
    - verify ../../tests/clusters/served
    - verify ../../tests/clusters/addons
    - verify ../../tests/clusters/identity
    - destroy
