---
- name: Calico | Load the manifest patches
  ansible.builtin.include_vars: calico.yml

- name: Calico | Apply the upstream manifest
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    url: "{{ network_calico_manifest_url | replace('{version}', network_calico_version) }}"
    checksum: "{{ network_calico_manifest_checksum }}"
    patches: "{{ __network_calico_patches }}"
    proxy: "{{ quorum_proxy }}"
