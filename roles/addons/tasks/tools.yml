---
- name: Tools | Install the selected tools and remove all others
  quorum.kubernetes.host_tools:
    tools: "{{ __addons_tools | intersect(['etcdctl']) | sort if __addons_is_etcd_host else __addons_tools }}"
    helm_url: "{{ kube_helm_archive_url | replace('{version}', __quorum_helm_version) }}"
    helm_checksum: "{{ kube_helm_archive_checksum or '' }}"
    kompose_url: "{{ kube_kompose_url | replace('{version}', kube_kompose_version) }}"
    kompose_checksum: "{{ kube_kompose_checksum or '' }}"
    kustomize_url: "{{ kube_kustomize_archive_url | replace('{version}', __addons_kustomize_version) }}"
    kustomize_checksum: "{{ kube_kustomize_archive_checksum or '' }}"
    etcd_version: "{{ __quorum_etcd_version }}"
    etcd_url: "{{ '' if __addons_is_etcd_host else kube_etcd_archive_url }}"
    etcd_checksum: "{{ kube_etcd_archive_checksum or '' }}"
    proxy: "{{ quorum_proxy }}"
