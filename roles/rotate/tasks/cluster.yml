# Runs on one control plane, when all hosts have finished a stage and none has started the next.
---
- name: Cluster | Renew the admin kubeconfig on the controller
  quorum.kubernetes.admin_kubeconfig:
    path: "{{ __quorum_kubeconfig_path }}"
    server: "{{ quorum_plan.admin_endpoint }}"
    related_ca_hashes: "{{ quorum_plan.related_ca_hashes }}"
  delegate_to: "{{ quorum_plan.admin_host }}"
  when: "'ca' in __rotate_names and __rotate_stage != 'distrust'"

- name: Cluster | Prepare objects and pods for the stage
  quorum.kubernetes.kube_rotation_cluster:
    before: "{{ __rotate_stage }}"
    restart_workloads: "{{ kube_rotate_restart_workloads }}"
    empty_dir: "{{ kube_drain_empty_dir }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
    nodes: "{{ quorum_plan.hosts.values() | selectattr('state', 'equalto', 'complete') | map(attribute='node_name') }}"
    timeout: "{{ kube_drain_timeout | int if __rotate_stage in ['pause', 'serve'] else rotate_timeout | int }}"
  register: __rotate_cluster

- name: Cluster | Show what depends on the keys that will be refused
  ansible.builtin.debug:
    msg: "{{ __rotate_pause_lines if __rotate_stage == 'pause' else __rotate_dependent_lines }}"
  when: __rotate_stage == 'pause' or __rotate_cluster.dependents | length > 0

- name: Cluster | Rewrite all Secrets, and remove their old values from etcd
  ansible.builtin.include_role:
    name: quorum.kubernetes.security
  vars:
    security_encrypt: true
    security_new_cluster: false
  when: __rotate_stage == 'distrust' and 'encryption-key' in __rotate_names

- name: Cluster | Wait until the cluster is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    nodes_ready: >-
      {{ __rotate_next.plan.hosts | map('extract', quorum_plan.hosts) | selectattr('state', 'equalto', 'complete')
         | map(attribute='node_name') }}
    kube_proxy: true
    timeout: "{{ rotate_timeout }}"
  when: __rotate_stage in ['distrust', 'verify']
