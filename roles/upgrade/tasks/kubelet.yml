---
- name: Kubelet | Install the new version
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
  vars:
    kube_packages_version: "{{ upgrade_version }}"
    kube_packages_os: "{{ upgrade_os }}"
    kube_packages_required: []
    kube_packages_more: []

# The new version may need a different pause image. That restarts containerd, so it is done while the node is drained.
- name: Kubelet | Configure the container runtime
  ansible.builtin.include_role:
    name: quorum.kubernetes.container_runtime
  vars:
    container_runtime_sandbox_image: "{{ upgrade_sandbox_image }}"
    container_runtime_images: []
    container_runtime_is_node: false  # the kubelet is restarted below

- name: Kubelet | Restart the kubelet
  ansible.builtin.systemd_service:
    name: kubelet
    state: restarted
    daemon_reload: true
