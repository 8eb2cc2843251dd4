---
- name: Gather host facts
  quorum.kubernetes.kubeadm_info:
    node_name: "{{ preflight_node_name }}"
    resolve: "{{ __preflight_names | unique }}"
    resolver_file: "{{ preflight_resolver_file }}"
    ports: "{{ __preflight_ports | map('int') | unique }}"
    paths: >-
      {{ preflight_paths + __preflight_system_paths
         + (preflight_snapshot_paths + __quorum_data_directories if preflight_purpose == 'build' else []) }}
    files: "{{ __preflight_files | default([]) }}"
    vip: "{{ __preflight_vip | default('') if preflight_purpose != 'maintain' else '' }}"
    peers: "{{ preflight_purpose == 'restore' or __probes_peers | default(false) }}"
    compare_setup: "{{ preflight_purpose == 'build' }}"
    controller_time: "{{ now().timestamp() }}"
  register: __preflight_info
  any_errors_fatal: false  # the plan decides which hosts may be unreachable
