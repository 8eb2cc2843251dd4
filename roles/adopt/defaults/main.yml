---
adopt_directory: "{{ inventory_dir }}-quorum"
adopt_inventory: false
adopt_allow_changes: []
adopt_etcd_image_tag: "{version}-0"
adopt_timeout: 300
adopt_containerd_version: "{{ kube_containerd_version }}"
adopt_image_repository: "{{ kube_image_repository }}"
adopt_kubelet_extra_args: "{{ kube_kubelet_extra_args }}"
