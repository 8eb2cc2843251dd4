---
- name: Cilium | Load the chart values
  ansible.builtin.include_vars: cilium.yml

- name: Cilium | Apply the Helm chart
  quorum.kubernetes.kube_chart:
    name: cilium
    namespace: kube-system
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    url: "{{ kube_cilium_chart_url | replace('{version}', __network_cilium_version) }}"
    checksum: "{{ kube_cilium_chart_checksum or '' }}"
    values: "{{ __network_cilium_values | combine(kube_cilium_values, recursive=true) }}"
    kubernetes_version: "{{ __quorum_version }}"
    helm_url: "{{ kube_helm_archive_url | replace('{version}', __quorum_helm_version) }}"
    helm_checksum: "{{ kube_helm_archive_checksum or '' }}"
    overwrite: "{{ kube_overwrite_manual_changes }}"
    proxy: "{{ quorum_proxy }}"
