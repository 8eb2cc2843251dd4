---
- name: Install the packages from signed repositories, and hold them
  quorum.kubernetes.host_setup:
    packages: "{{ __kube_packages_settings }}"
    proxy: "{{ quorum_proxy }}"
