---
- name: Tools | Install the selected tools and remove all others
  quorum.kubernetes.host_tools:
    tools: "{{ __addons_tools | intersect(['etcdctl']) | sort if __addons_is_etcd_host else __addons_tools }}"
    helm_url: "{{ addons_helm_archive_url | replace('{version}', addons_helm_version) }}"
    helm_checksum: "{{ addons_helm_archive_checksum }}"
    kompose_url: "{{ addons_kompose_url | replace('{version}', addons_kompose_version) }}"
    kompose_checksum: "{{ addons_kompose_checksum }}"
    kustomize_url: "{{ addons_kustomize_archive_url | replace('{version}', addons_kustomize_version) }}"
    kustomize_checksum: "{{ addons_kustomize_archive_checksum }}"
    etcd_version: "{{ addons_etcd_version }}"
    etcd_url: "{{ '' if __addons_is_etcd_host else addons_etcd_archive_url }}"
    etcd_checksum: "{{ addons_etcd_archive_checksum }}"
    proxy: "{{ quorum_proxy }}"
