---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
container_runtime_sandbox_image: "{{ quorum_plan.versions.sandbox_image | default('registry.k8s.io/pause:3.10.2') }}"
container_runtime_images: "{{ quorum_host.missing_images | default([]) }}"
container_runtime_pull_parallel: 3
container_runtime_socket: "{{ quorum_runtime.socket | default('unix:///run/containerd/containerd.sock') }}"
container_runtime_is_node: "{{ quorum_host.state | default('') == 'complete' }}"
container_runtime_files: []
container_runtime_runtimes: "{{ quorum_host.runtimes | default({}) }}"
