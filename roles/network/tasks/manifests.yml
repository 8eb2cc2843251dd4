---
- name: Manifests | Apply the files
  quorum.kubernetes.kube_apply:
    name: network
    verify_traffic: "{{ network_verify_traffic }}"
    manifests: "{{ query('ansible.builtin.file', *__network_manifests) }}"
  vars:
    # Text from an INI file or -e, as modules read lists.
    __network_manifests: "{{ network_manifests | split(',') if network_manifests is string else network_manifests }}"
