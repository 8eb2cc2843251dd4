---
rotate_keys: "{{ quorum_settings.kube_rotate }}"
rotate_cluster_name: "{{ kube_cluster_name }}"
rotate_confirm: "{{ quorum_settings.kube_confirm_rotate }}"
rotate_abandon: "{{ quorum_settings.kube_rotate_abandon }}"
rotate_restart_workloads: "{{ quorum_settings.kube_rotate_restart_workloads }}"
rotate_jwks_pause: "{{ quorum_settings.kube_rotate_jwks_pause }}"
rotate_allow_downtime: "{{ quorum_settings.kube_allow_workload_downtime }}"
rotate_empty_dir: "{{ kube_drain_empty_dir }}"
rotate_pod_timeout: "{{ kube_drain_timeout }}"
rotate_kubeconfig_path: "{{ kube_kubeconfig_path | default(inventory_dir ~ '/' ~ rotate_cluster_name ~ '.kubeconfig') }}"
rotate_timeout: 300
