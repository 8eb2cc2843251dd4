---
# maintenance_speaker is the control plane to which API calls are delegated.
- name: Refuse to release the pods of a host that responds
  ansible.builtin.fail:
    msg: "E2517 {{ inventory_hostname }} is not powered off: it responds to Ansible. Fix: omit -e kube_confirm_powered_off"
  when: __maintenance_is_off and 'quorum_unreachable' not in group_names

- name: Check that etcd keeps its quorum without this member
  quorum.kubernetes.etcd_info:
    step:
      action: restart
      member: "{{ maintenance_node_name }}"
  delegate_to: "{{ maintenance_speaker }}"
  when: __maintenance_is_control_plane and maintenance_local_etcd | bool

- name: Check that another load balancer can take the virtual IP
  quorum.kubernetes.load_balancer_failover:
    peers: "{{ quorum_host.rollout.vip_peers }}"
  check_mode: true
  diff: false
  changed_when: false  # it moves after the drain
  when: __maintenance_has_peers

- name: Preview the drains
  quorum.kubernetes.kube_drain_plan:
    nodes: "{{ __quorum_batch_nodes }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
  delegate_to: "{{ maintenance_speaker }}"
  run_once: true
  register: __maintenance_plan

- name: Show the effect on workloads
  ansible.builtin.debug:
    msg: "{{ __maintenance_plan.lines }}"
  run_once: true
  when: __maintenance_plan.lines | default([]) | length > 0

- name: Wait until the nodes may be disturbed
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: admit
  vars:
    hooks_operation: maintenance
    hooks_control_plane: "{{ maintenance_speaker }}"
    __rollout_delegate: "{{ maintenance_speaker }}"
    __rollout_drains: true
    __rollout_purpose: maintenance

# Cordon all hosts before draining any, so that no pod moves from one of them to another.
- name: Cordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: cordoned
    purpose: maintenance
  delegate_to: "{{ maintenance_speaker }}"

- name: Release the pods and volumes of a host that is powered off
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: powered_off
  delegate_to: "{{ maintenance_speaker }}"
  when: __maintenance_is_off

- name: Drain the node
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: drained
    purpose: maintenance
    empty_dir: "{{ kube_drain_empty_dir }}"
    unmanaged: "{{ kube_drain_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
    wait_for_workloads: true
    timeout: "{{ kube_drain_timeout }}"
  delegate_to: "{{ maintenance_speaker }}"
  throttle: 1  # the workloads of one node recover before the next is drained

# This precedes the hooks, which may power the host off.
- name: Move the virtual IP to another load balancer
  quorum.kubernetes.load_balancer_failover:
    peers: "{{ quorum_host.rollout.vip_peers }}"
  when: __maintenance_has_peers

- name: Move the endpoint's address to another host
  quorum.kubernetes.unmanaged_pods:
    step: move_endpoint
  when: quorum_host.moves_endpoint | default(false)

- name: Drain the API server in the load balancers
  ansible.builtin.import_tasks: api_server.yml
  vars:
    __maintenance_api_server: drained

- name: Transfer etcd leadership to another member
  quorum.kubernetes.etcd_member:
    name: "{{ maintenance_node_name }}"
    state: follower
  delegate_to: "{{ maintenance_speaker }}"
  when: __maintenance_is_control_plane and maintenance_local_etcd | bool

- name: Run the after_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: after_drain
    hooks_operation: maintenance
    hooks_control_plane: "{{ maintenance_speaker }}"
