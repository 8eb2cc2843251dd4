---
- name: Set the labels and taints of the nodes
  quorum.kubernetes.kube_node:
    nodes: "{{ __handover_relabelled }}"
  when: __handover_relabelled | length > 0

# Before the wait: if that fails, the administrator needs it to see why.
- name: Put the administrator's kubeconfig beside the inventory
  quorum.kubernetes.admin_kubeconfig:
    path: "{{ handover_kubeconfig_path }}"
    server: "{{ handover_admin_endpoint }}"
    identity: "{{ __handover_left.admin | default('') }}"
  delegate_to: "{{ handover_admin_host }}"
  register: __handover_kubeconfig

- name: Wait until the cluster is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    nodes_ready: "{{ __handover_names if __handover_has_network else [] }}"
    nodes_changed: "{{ __handover_changed if __handover_has_network else [] }}"
    coredns: "{{ __handover_has_network and not handover_dns_disabled | bool }}"
    spread_coredns: "{{ __handover_has_network and not handover_dns_disabled | bool }}"
    kube_proxy: "{{ __handover_has_network }}"
    daemon_set: "{{ __handover_network_pods[handover_network_plugin] | default('') }}"
    timeout: "{{ handover_timeout }}"
  register: __handover_health

# kubeadm init always leaves a token, and so does a run that was killed while hosts joined.
- name: Delete leftover tokens
  quorum.kubernetes.kubeadm_token:
    state: cleanup
  when: __handover_left.tokens | default(true)

- name: Show the cluster and what to do next
  ansible.builtin.set_stats:
    data:
      quorum_summary: "{{ __handover_summary }}"
    aggregate: false
  when: __handover_kubeconfig.exists

# The timeline ends with this summary. Ansible's own output has only what a task says.
- name: Say the same to users without the timeline
  ansible.builtin.debug:
    msg: "{{ __handover_lines }}"
  when:
    - __handover_kubeconfig.exists
    - lookup('ansible.builtin.config', 'DEFAULT_STDOUT_CALLBACK') != 'quorum.kubernetes.timeline'
