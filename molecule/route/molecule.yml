# A manually built cluster is adopted, and crosses two minor versions with one command, which is killed four times.
# For the whole route on an HA cluster, set ROUTE_TOPOLOGY=ha ROUTE_FROM=1.31.4 ROUTE_TO=1.37.3.
---
ansible:
  env:
    LAB_TOPOLOGY: ${ROUTE_TOPOLOGY:-workers}
    LAB_KUBERNETES: ${ROUTE_FROM:-1.32.3}
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/route
