---
- name: Verify | Wait until external etcd is healthy
  quorum.kubernetes.etcd_info:
    healthy: true
    endpoints: "{{ __patch_etcd.endpoints }}"
    ca_cert: "{{ __patch_etcd.ca_cert }}"
    client_cert: "{{ __patch_etcd.client_cert }}"
    client_key: "{{ __patch_etcd.client_key }}"
    timeout: "{{ patch_gate_timeout }}"
  when: __patch_has_external_etcd

- name: Verify | Wait for the services, a new heartbeat and pod traffic
  quorum.kubernetes.host_patch:
    step: verify
    reboot: "{{ kube_reboot }}"
    controller_boot_id: "{{ __patch_controller_boot_id }}"
    probes: "{{ __patch_probes }}"
    timeout: "{{ patch_gate_timeout }}"

- name: Verify | Wait until the node and its control plane components are healthy
  quorum.kubernetes.kube_health:
    api_ready: "{{ __patch_is_control_plane }}"
    static_pods: "{{ __patch_is_control_plane }}"
    etcd: "{{ __patch_is_control_plane }}"
    nodes_ready: ["{{ quorum_host.node_name }}"]
    all_nodes: false
    timeout: "{{ patch_gate_timeout }}"
  delegate_to: "{{ inventory_hostname if __patch_is_control_plane else quorum_plan.first_control_plane }}"
  register: __patch_health
  when: quorum_host.is_node
