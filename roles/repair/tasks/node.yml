---
- name: Node | Load the containerd variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.container_runtime
    tasks_from: settings
    public: true

- name: Node | Record what the node provides
  ansible.builtin.include_role:
    name: quorum.kubernetes.rollout
    tasks_from: gate
  vars: &gate
    __rollout_nodes: ["{{ quorum_host.node_name }}"]
    __rollout_is_repair: true
  when: &has_api quorum_host.rebuild.has_api | default(false) and not ansible_check_mode

- name: Node | Stop the pods, and rebuild the state of the runtime, the kubelet and the CNI plugin
  quorum.kubernetes.node_rebuild:
    images: "{{ __container_runtime_pulls | combine({'images': quorum_host.images}) }}"
    documents: "{{ quorum_host.rebuild.documents | default([]) }}"
    rollout: "{{ quorum_host.rollout.probes }}"
  register: __repair_rebuild

- name: Node | Sign the kubelet's new client certificate on a control plane
  quorum.kubernetes.kubelet_certificate:
    state: signed
    certificate: "{{ __repair_rebuild.unsigned_certificate }}"
    node: "{{ quorum_host.node_name }}"
  delegate_to: "{{ repair_control_plane }}"
  register: __repair_signed
  when: __repair_rebuild.unsigned_certificate | length > 0

- name: Node | Install the certificate
  quorum.kubernetes.kubelet_certificate:
    state: installed
    certificate: "{{ __repair_signed.certificate }}"
  when: __repair_rebuild.unsigned_certificate | length > 0

# If the API was down, etcd may have no quorum before the last host has been rebuilt.
- name: Node | Wait until the node is Ready
  quorum.kubernetes.kube_health:
    api_ready: true
    nodes_ready: ["{{ quorum_host.node_name }}"]
    nodes_changed: ["{{ quorum_host.node_name }}"]
  delegate_to: "{{ inventory_hostname if 'control_plane' in quorum_host.roles else repair_control_plane }}"
  when:
    - quorum_host.rebuild | length > 0 and not ansible_check_mode
    - quorum_host.rebuild.has_api or inventory_hostname == ansible_play_hosts_all | last

- name: Node | Wait for its workloads
  ansible.builtin.include_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
  vars: *gate
  when: *has_api

- name: Node | Say where the old state is
  ansible.builtin.debug:
    msg: "Delete {{ __repair_rebuild.directories | join(', ') }} on {{ inventory_hostname }} once the node works."
  when: __repair_rebuild.directories | length > 0
