# Adoption of three control planes behind a manually configured haproxy and keepalived.
# Then, on new machines, a cluster with its own static pods is adopted, upgraded, rotated and restored.
# Last, a cluster with Cilium from Helm and without kube-proxy is adopted, upgraded and gets a node.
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
    - create
    - verify ../../tests/clusters/static_pods
    - destroy
    - create
    - verify ../../tests/clusters/helm_cilium
    - destroy
verifier:
  directory: ../../tests/clusters/take_over
