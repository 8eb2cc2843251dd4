---
minor_changes:
  - "make test-conformance - runs Kubernetes' conformance tests and kubeadm's e2e tests on a hardened HA lab cluster."
