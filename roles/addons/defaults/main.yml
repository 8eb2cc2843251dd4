---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
addons_names: "{{ quorum_settings.kube_addons }}"
addons_images: "{{ quorum_plan.versions.addon_images | default(quorum_settings.kube_addon_images) }}"
addons_mirror: "{{ quorum_settings.kube_addons_mirror }}"
addons_load_balancer_addresses: "{{ quorum_settings.kube_load_balancer_addresses }}"
# Whether control planes also announce LoadBalancer IPs. By default they do if they run workloads.
addons_control_planes_answer: "{{ quorum_plan.control_planes_take_pods | default(false) }}"
# The nodes for which metrics-server must report metrics.
addons_measured_nodes: "{{ quorum_plan.nodes | default([]) | map(attribute='name') | list }}"
addons_wait: "{{ kube_network_plugin != 'none' or __quorum_cni != '' }}"
addons_timeout: 600
addons_tools: "{{ quorum_settings.kube_tools }}"
addons_helm_version: "{{ quorum_plan.versions.helm | default(quorum_settings.kube_helm_version) }}"
addons_helm_archive_url: "{{ quorum_settings.kube_helm_archive_url }}"
addons_helm_archive_checksum: "{{ quorum_settings.kube_helm_archive_checksum }}"
addons_kompose_version: "{{ quorum_settings.kube_kompose_version }}"
addons_kompose_url: "{{ quorum_settings.kube_kompose_url }}"
addons_kompose_checksum: "{{ quorum_settings.kube_kompose_checksum }}"
addons_kustomize_version: "{{ quorum_plan.versions.kustomize | default(quorum_settings.kube_kustomize_version) }}"
addons_kustomize_archive_url: "{{ quorum_settings.kube_kustomize_archive_url }}"
addons_kustomize_archive_checksum: "{{ quorum_settings.kube_kustomize_archive_checksum }}"
addons_etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
addons_etcd_archive_url: "{{ kube_etcd_archive_url }}"
addons_etcd_archive_checksum: "{{ kube_etcd_archive_checksum | default('', true) }}"
# The IP addresses allowed in each kubelet's serving certificate, by node name.
addons_kubelets: "{{ quorum_plan.kubelets | default({}) }}"
