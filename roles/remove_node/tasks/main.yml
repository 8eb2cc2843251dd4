---
# This comes first, so that the host stays as it is if no other load balancer takes over.
- name: Move the virtual IP to another load balancer
  quorum.kubernetes.load_balancer_failover:
    peers: "{{ quorum_host.rollout.vip_peers }}"
  when: __remove_node_steps.reset and quorum_host.rollout.probes.load_balancer_peers is defined

- name: Wait until the node may be disturbed
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: admit
  vars: &drain
    hooks_operation: remove_node
    hooks_control_plane: "{{ __remove_node_delegate }}"
    __rollout_node: "{{ __remove_node_steps.name }}"
    __rollout_nodes: ["{{ __remove_node_steps.name }}"]
    __rollout_delegate: "{{ __remove_node_delegate }}"
    __rollout_drains: true
    __rollout_is_removal: true
  when: __remove_node_steps.drain

- name: Drain the node
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: drain
  vars: *drain
  when: __remove_node_steps.drain

- name: Move the endpoint's address to another host
  quorum.kubernetes.unmanaged_pods:
    step: move_endpoint
  when: __remove_node_steps.reset and quorum_host.moves_endpoint | default(false)

- name: Drain the API server in the load balancers
  quorum.kubernetes.load_balancer_server:
    name: "{{ __remove_node_steps.name }}"
    state: drained
    skip_unavailable: true
    exclusive: true
  delegate_to: "{{ __remove_node_balancer }}"
  # The other hosts to remove may have been reset already.
  loop: "{{ remove_node_load_balancers | reject('in', __remove_node_hosts | reject('eq', inventory_hostname) | list) }}"
  loop_control: {loop_var: __remove_node_balancer}
  when: __remove_node_steps.kind == 'control_plane'

- name: Remove the etcd member
  quorum.kubernetes.etcd_member:
    name: "{{ __remove_node_steps.name }}"
    peer_urls: "{{ __remove_node_steps.peer_urls }}"
    state: absent
  delegate_to: "{{ __remove_node_delegate }}"
  when: __remove_node_steps.member

- name: Make sure that a remaining host has the newest etcd snapshot
  ansible.builtin.include_tasks: snapshots.yml
  when: __remove_node_steps.reset and not kube_reset_keep_snapshots | bool

- name: Reset the host
  ansible.builtin.include_role:
    name: quorum.kubernetes.reset
  vars:
    reset_confirm: "{{ kube_cluster_name }}"
    # In check mode the member still exists, and the reset would be refused. One that is cut off never learns of its removal.
    reset_leave_cluster: "{{ not ansible_check_mode and __remove_node_steps.kind != 'dead_control_plane' }}"
    reset_kubeconfig: false
    reset_packages: false
    reset_keep_snapshots: "{{ kube_reset_keep_snapshots | bool or __remove_node_keeps_snapshots }}"
    # If both hosts list a file, the directory is on a shared file system.
    __reset_shared_snapshots: "{{ __remove_node_snapshots[1] | map(attribute='path') }}"
    reset_load_balancer: "{{ inventory_hostname in remove_node_load_balancers }}"
    # Removes the API server's client certificate for external etcd.
    reset_etcd: "{{ __remove_node_is_control_plane and not remove_node_local_etcd | bool }}"
    reset_timeout: "{{ remove_node_timeout }}"
  when: __remove_node_steps.reset

- name: Delete the Node object
  quorum.kubernetes.kube_drain:
    node: "{{ __remove_node_steps.name }}"
    state: absent
  delegate_to: "{{ __remove_node_delegate }}"
  when: __remove_node_steps.node

- name: Wait until the API server and etcd are healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    timeout: "{{ remove_node_timeout }}"
  delegate_to: "{{ __remove_node_delegate }}"
  when: __remove_node_is_control_plane
