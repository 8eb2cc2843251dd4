---
- name: Tools | Install the selected tools and remove all others
  quorum.kubernetes.host_tools:
    tools: "{{ addons_tools }}"
    helm_url: "{{ addons_helm_archive_url | replace('{version}', addons_helm_version) }}"
    helm_checksum: "{{ addons_helm_archive_checksum }}"
    proxy: "{{ quorum_proxy }}"
