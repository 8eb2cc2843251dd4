---
- name: Check | Download the signing keys and try the repositories
  quorum.kubernetes.host_setup:
    packages: "{{ __kube_packages_settings }}"
    proxy: "{{ quorum_proxy }}"
  check_mode: true
  diff: false
  changed_when: false  # it only checks
