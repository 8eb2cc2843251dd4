---
major_changes:
  - The new playbook ``rotate.yml`` replaces the CAs, the service account key and the encryption key of a running cluster.
