---
kubeconfig_control_planes: ["{{ inventory_hostname }}"]
kubeconfig_admin_conf: /etc/kubernetes/admin.conf
kubeconfig_cluster_name: "{{ kube_cluster_name }}"
kubeconfig_user_endpoint: "{{ quorum_settings.kube_kubeconfig_endpoint }}"
kubeconfig_user_name: "{{ quorum_settings.kube_user }}"
kubeconfig_user_role: "{{ quorum_settings.kube_user_role }}"
kubeconfig_user_namespace: "{{ quorum_settings.kube_user_namespace }}"
kubeconfig_user_lifetime: "{{ quorum_settings.kube_user_lifetime }}"
kubeconfig_user_revoke: "{{ quorum_settings.kube_user_revoke }}"
kubeconfig_user_directory: "{{ kube_kubeconfig_path | default(inventory_dir ~ '/') | dirname }}"
