---
# Hardening that needs no extra files on the hosts. This is not a CIS profile: it has no encryption at rest, audit log or
# Pod Security defaults. See docs/hardening.md.
kube_version: 1.37.3
kube_api_vip: 192.0.2.10

# flannel, the default, ignores NetworkPolicies.
kube_network_plugin: cilium

kube_apiserver_extra_args:
  - {name: profiling, value: "false"}
  - {name: tls-min-version, value: VersionTLS13}
  - {name: enable-admission-plugins, value: "NodeRestriction,DenyServiceExternalIPs"}
kube_controller_manager_extra_args:
  - {name: profiling, value: "false"}
  - {name: terminated-pod-gc-threshold, value: "1000"}
kube_scheduler_extra_args:
  - {name: profiling, value: "false"}

kube_kubelet_config:
  protectKernelDefaults: true
  seccompDefault: true
  podPidsLimit: 4096
  tlsMinVersion: VersionTLS13
