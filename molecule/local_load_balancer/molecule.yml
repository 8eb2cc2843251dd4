# Three control planes and a worker without load balancer hosts: each node has a haproxy of its own.
---
ansible:
  env:
    LAB_TOPOLOGY: local-lb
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
    - verify ../../tests/clusters/lost_worker
    - destroy
