---
kubeconfig_control_planes: ["{{ inventory_hostname }}"]
kubeconfig_admin_conf: /etc/kubernetes/admin.conf
kubeconfig_user_directory: "{{ kube_kubeconfig_path | default(inventory_dir ~ '/') | dirname }}"
