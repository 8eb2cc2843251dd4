---
argument_specs:
  main:
    short_description: Prepare the kernel of a host for Kubernetes
    options:
      node_kernel_modules:
        type: list
        elements: str
        default: []
        description: Additional kernel modules that are loaded now and at boot. Those that Kubernetes needs are always loaded.
      node_os_family:
        type: str
        choices: [debian, redhat]
        default: debian
        description: Family of the host's operating system. The playbooks set this variable.
      node_sysctls:
        type: dict
        default: {}
        description: Additional sysctls by name. They override the role's values.
      node_router_interfaces:
        type: list
        elements: str
        default: []
        description: Interfaces that must keep accepting router advertisements when IPv6 forwarding is on.
      node_kernel_defaults:
        type: bool
        description: Whether to set the sysctls that the kubelet requires with C(protectKernelDefaults).
      node_file_permissions:
        type: bool
        description: Whether the kubelet's files and etcd's data directory get the modes and owners of the CIS benchmark.
