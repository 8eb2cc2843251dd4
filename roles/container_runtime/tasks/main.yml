---
- name: Configure containerd, start the kubelet at boot, and pull the images
  quorum.kubernetes.host_setup:
    configurations: ["{{ __container_runtime_settings }}"]
    images: "{{ __container_runtime_pulls }}"
    rollout: "{{ __container_runtime_probes | combine({'step': 'apply'}) if quorum_host.state | default('') == 'complete' else {} }}"
    hidden: "{{ __container_runtime_secrets }}"
    proxy: "{{ quorum_proxy }}"  # to hide its password
