---
- name: Manifests | Apply the custom CNI manifests
  quorum.kubernetes.kube_apply:
    name: network
    verify_traffic: "{{ network_verify_traffic }}"
    manifests: "{{ query('ansible.builtin.file', *__network_manifests) }}"
  vars:
    # A list from an INI file or -e is a comma-separated string.
    __network_manifests: "{{ network_manifests | split(',') if network_manifests is string else network_manifests }}"
