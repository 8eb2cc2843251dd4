---
- name: Cilium | Load the chart values
  ansible.builtin.include_vars: cilium.yml

- name: Cilium | Apply the Helm chart
  quorum.kubernetes.kube_chart:
    name: cilium
    namespace: kube-system
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    url: "{{ network_cilium_chart_url | replace('{version}', network_cilium_version) }}"
    checksum: "{{ network_cilium_chart_checksum }}"
    values: "{{ __network_cilium_values | combine(network_cilium_values, recursive=true) }}"
    kubernetes_version: "{{ network_kubernetes_version }}"
    helm_url: "{{ network_helm_archive_url | replace('{version}', network_helm_version) }}"
    helm_checksum: "{{ network_helm_archive_checksum }}"
    overwrite: "{{ network_overwrite_manual_changes }}"
    proxy: "{{ quorum_proxy }}"
