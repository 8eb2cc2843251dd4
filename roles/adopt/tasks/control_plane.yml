---
- name: Control plane | Write the configuration files
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: files
    rolespec_validate: false

- name: Control plane | Wait until another API server is ready
  quorum.kubernetes.api_server_info:
    peers: "{{ __adopt_peers }}"
    timeout: "{{ adopt_timeout }}"
  when: __adopt_peers | length > 0

- name: Control plane | Regenerate the static pods
  quorum.kubernetes.adoption_step:
    step: control_plane
    etcd_image_tag: "{{ __adopt_etcd_image_tag }}"
    documents: "{{ __adopt_plan.plan.documents }}"
    timeout: "{{ adopt_timeout }}"

- name: Control plane | Wait until it is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    static_pods: true
    etcd: true
    nodes_ready: ["{{ quorum_host.node_name }}"]
    timeout: "{{ adopt_timeout }}"
