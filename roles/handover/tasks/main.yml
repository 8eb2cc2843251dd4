---
- name: Configure the Node objects and RuntimeClasses
  ansible.builtin.import_tasks: nodes.yml

# The kubeconfig is saved before the health check, so that the administrator can use it to investigate a failure.
- name: Save the admin kubeconfig on the controller
  quorum.kubernetes.admin_kubeconfig:
    path: "{{ __quorum_kubeconfig_path }}"
    server: "{{ handover_admin_endpoint }}"
    identity: "{{ __handover_remaining.admin | default('') }}"
    related_ca_hashes: "{{ quorum_plan.related_ca_hashes | default([]) }}"
  delegate_to: "{{ handover_admin_host }}"
  register: __handover_kubeconfig

- name: Wait until the cluster is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    nodes_ready: "{{ __handover_names if __handover_has_network else [] }}"
    nodes_changed: "{{ __handover_changed if __handover_has_network else [] }}"
    coredns: "{{ __handover_has_coredns }}"
    spread_coredns: "{{ __handover_has_coredns and kube_network_plugin != 'none' }}"
    kube_proxy: "{{ __handover_has_network }}"
    daemon_set: "{{ __handover_cni_daemon_sets[kube_network_plugin] | default('') }}"
    pod_traffic: "{{ handover_verify_traffic | bool and __handover_remaining | length > 0 }}"  # not in an upgrade
    cloud_timeout: "{{ handover_cloud_timeout | int if quorum_plan.cloud_provider | default(false) else 0 }}"
    record_version: true
    timeout: "{{ handover_timeout }}"
  register: __handover_health

# kubeadm init always leaves a bootstrap token behind, and so does a run that was killed during a join.
- name: Delete leftover bootstrap tokens
  quorum.kubernetes.kubeadm_token:
    state: cleanup
  when: __handover_remaining.tokens | default(true)

- name: Record the cluster summary
  ansible.builtin.set_stats:
    data:
      quorum_summary: "{{ __handover_summary }}"
    aggregate: false
  when: __handover_kubeconfig.exists

# The timeline callback prints the recorded summary. With any other callback, this task prints it.
- name: Show the cluster summary
  ansible.builtin.debug:
    msg: "{{ __handover_lines }}"
  when:
    - __handover_kubeconfig.exists
    - lookup('ansible.builtin.config', 'DEFAULT_STDOUT_CALLBACK') != 'quorum.kubernetes.timeline'
