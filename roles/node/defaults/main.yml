---
# quorum_host comes from the preflight role, which plans the run (see the cluster_plan module).
node_kernel_modules: []
node_os_family: "{{ quorum_host.os.family | default('debian') }}"
node_sysctls: {}
node_router_interfaces: "{{ quorum_host.router_interfaces | default([]) }}"
node_kernel_defaults: "{{ kube_kubelet_config.protectKernelDefaults | default(false) }}"
node_file_permissions: "{{ quorum_host.file_permissions | default(false) }}"
