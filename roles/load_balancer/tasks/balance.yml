---
- name: Backends | Re-enable API servers that an interrupted run left drained
  quorum.kubernetes.load_balancer_server:
    state: ready
    skip_unavailable: true
    timeout: 0
