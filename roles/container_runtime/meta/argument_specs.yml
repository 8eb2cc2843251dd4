---
argument_specs:
  main:
    short_description: Configure the container runtime and pre-pull the host's images
    options:
      container_runtime_sandbox_image:
        type: str
        default: registry.k8s.io/pause:3.10.2
        description: Pause image. It must be the one that kubeadm of the same version uses.
      container_runtime_images:
        type: list
        elements: str
        default: []
        description: Images to pre-pull.
      container_runtime_pull_parallel:
        type: int
        default: 3
        description: Number of concurrent image pulls.
      container_runtime_socket:
        type: str
        default: unix:///run/containerd/containerd.sock
        description: Socket of the container runtime. It follows from kube_container_runtime.
      container_runtime_is_node:
        type: bool
        default: false
        description: Whether the host is already a node. If so, the role starts a stopped kubelet.
      container_runtime_files:
        type: list
        elements: dict
        default: []
        description: Files for containerd, such as a base runtime spec, each with C(path) and C(content). A change restarts it.
      container_runtime_runtimes:
        type: dict
        default: {}
        description: Additional runtimes, as containerd's tables by handler name. The playbooks derive them from kube_runtimes.
