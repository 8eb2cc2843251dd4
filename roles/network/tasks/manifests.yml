---
- name: Manifests | Apply the custom CNI manifests
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    manifests: "{{ query('ansible.builtin.file', *__network_manifests) }}"
  vars:
    # A list that is set in an INI file or with -e arrives as a comma-separated string.
    __network_manifests: "{{ kube_network_manifests | split(',') if kube_network_manifests is string else kube_network_manifests }}"
