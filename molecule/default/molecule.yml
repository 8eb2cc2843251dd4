# Three control planes with stacked etcd and two workers, behind two load balancers with a virtual IP.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/bad_changes/worst_case
    - verify ../../tests/clusters/lost_data/worst_case
    - destroy
