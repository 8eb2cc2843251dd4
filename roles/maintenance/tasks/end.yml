---
# maintenance_speaker is the control plane to which API calls are delegated.
- name: End maintenance | Wait until the node is Ready
  quorum.kubernetes.kube_health:
    nodes_ready: ["{{ maintenance_node_name }}"]
    all_nodes: false
    timeout: "{{ kube_drain_timeout }}"
  delegate_to: "{{ maintenance_speaker }}"

- name: End maintenance | Enable the API server in the load balancers
  ansible.builtin.import_tasks: api_server.yml
  vars:
    __maintenance_api_server: ready

- name: End maintenance | Run the before_uncordon hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: before_uncordon
    hooks_operation: maintenance
    hooks_control_plane: "{{ maintenance_speaker }}"

- name: End maintenance | Uncordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: schedulable
  delegate_to: "{{ maintenance_speaker }}"

- name: End maintenance | Wait for the workloads
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
  vars:
    __rollout_delegate: "{{ maintenance_speaker }}"
