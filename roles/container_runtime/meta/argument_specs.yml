---
argument_specs:
  main:
    short_description: Configure containerd and fetch the images a host will need
    options:
      container_runtime_sandbox_image:
        type: str
        default: registry.k8s.io/pause:3.10.2
        description: Pause image. It must be the one that kubeadm of the same version uses.
      container_runtime_images:
        type: list
        elements: str
        default: []
        description: Images that are fetched beforehand.
      container_runtime_pull_parallel:
        type: int
        default: 3
        description: Number of images that are fetched at the same time.
      container_runtime_socket:
        type: str
        default: unix:///run/containerd/containerd.sock
        description: Socket of the container runtime.
      container_runtime_is_node:
        type: bool
        default: false
        description: Whether the host is a node already. Then the role starts its kubelet if it does not run.
      container_runtime_mirrors:
        type: dict
        description: URLs of the mirrors of each registry, by its name. They are tried in this order, and the registry itself last.
      container_runtime_config:
        type: dict
        description: Your settings for containerd. They are merged over the defaults.
