---
# A control plane that keeps its kubelet gets only kubectl. Its kubelet restarts to try the configuration that kubeadm wrote.
- name: Kubelet | Hand containerd over
  ansible.builtin.include_role:
    name: quorum.kubernetes.container_runtime
    tasks_from: swap
  vars:
    __container_runtime_step: apply
    container_runtime_sandbox_image: "{{ upgrade_sandbox_image }}"
  when: quorum_host.adopts_runtime | default(false) and not __upgrade_keeps_kubelet

- name: Kubelet | Install the new version
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
  vars: &packages
    kube_packages_version: "{{ __quorum_version }}"
    kube_packages_os: "{{ upgrade_os }}"
    kube_packages_required: []
    kube_packages_more: []
    kube_packages_only: "{{ ['kubectl'] if __upgrade_keeps_kubelet else [] }}"
    kube_packages_allow_downgrade: "{{ __upgrade_action == 'downgrade' }}"
  when: not __upgrade_keeps_kubelet

# The new version may need a different pause image. That restarts containerd, so it is done while the node is drained.
- name: Kubelet | Configure the container runtime
  ansible.builtin.include_role:
    name: quorum.kubernetes.container_runtime
  vars:
    container_runtime_sandbox_image: "{{ upgrade_sandbox_image }}"
    container_runtime_images: []
    container_runtime_is_node: false  # the kubelet is restarted below
  when: not __upgrade_keeps_kubelet

- name: Kubelet | Restart the kubelet
  quorum.kubernetes.builtin_systemd_service:
    name: kubelet
    state: restarted
    daemon_reload: true
  failed_when: false  # the health check decides

# The next heartbeat is ten seconds away.
- name: Kubelet | Install the new kubectl meanwhile
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
  vars: *packages
  when: __upgrade_keeps_kubelet

- name: Kubelet | Wait until the node is Ready with its new kubelet
  quorum.kubernetes.kube_health:
    static_pods: "{{ __upgrade_is_control_plane }}"
    nodes_ready: ["{{ upgrade_node_name }}"]
    all_nodes: false
    node_versions: "{{ {} if __upgrade_keeps_kubelet else {upgrade_node_name: __quorum_version} }}"
    nodes_changed: "{{ [upgrade_node_name] if __upgrade_keeps_kubelet else [] }}"
    timeout: "{{ upgrade_gate_timeout }}"
  delegate_to: "{{ inventory_hostname if __upgrade_is_control_plane else upgrade_speaker }}"
  register: __upgrade_kubelet
  # Only a successful check returns `missing`. If a rollback is possible, kubelet_report.yml reports the failure.
  failed_when: __upgrade_kubelet.missing is not defined and __upgrade_kubeadm.previous_kubelet is not defined

- name: Kubelet | Roll back an unhealthy kubelet
  ansible.builtin.include_tasks: kubelet_rollback.yml
  when: __upgrade_kubelet.missing is not defined

- name: Kubelet | Discard the files of the previous version
  quorum.kubernetes.kubelet_checkpoint:
    state: "{{ 'absent' if __upgrade_kubelet.missing is defined else 'failed' }}"
  when: not __upgrade_keeps_kubelet
