---
- name: Report that the run has skipped this host
  quorum.kubernetes.skipped_host:
