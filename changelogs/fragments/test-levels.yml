---
minor_changes:
  - "``make test`` no longer needs root or a build of Kubernetes. ``make test-clusters`` runs the
    packaging, sanity, etcd and cluster tests."
