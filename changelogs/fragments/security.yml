---
minor_changes:
  - "``kube_hardening: cis`` applies the CIS Kubernetes Benchmark to a new or running cluster."
  - "``kube_encrypt_secrets`` encrypts Secrets at rest, ``kube_audit`` writes an audit log, and ``kube_oidc`` sets up single sign-on."
  - "``kube_control_plane_files`` puts files on all control planes, mounts them, and rolls out their changes."
  - "cluster.yml and upgrade.yml - stop before the first change if they would start a component without one of its files (E1092)."
