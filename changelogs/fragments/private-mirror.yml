---
minor_changes:
  - The variable ``kube_trusted_cas`` installs private CA certificates on all hosts, for packages, files and images.
