---
- name: Calico | Load the manifest patches
  ansible.builtin.include_vars: calico.yml

- name: Calico | Apply the upstream manifest
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    url: "{{ kube_calico_manifest_url | replace('{version}', __network_calico_version) }}"
    checksum: "{{ kube_calico_manifest_checksum or '' }}"
    patches: "{{ __network_calico_patches }}"
    proxy: "{{ quorum_proxy }}"
