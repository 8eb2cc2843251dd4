---
- name: Configure containerd, start the kubelet at boot, and pull the images
  quorum.kubernetes.host_setup:
    configurations: ["{{ __container_runtime_settings }}"]
    images: "{{ __container_runtime_pulls }}"
    proxy: "{{ quorum_proxy }}"  # to hide its password
