---
- name: Configure containerd, enable the kubelet and pull images
  quorum.kubernetes.host_setup:
    configurations: ["{{ __container_runtime_client_settings if __container_runtime_is_unmanaged else __container_runtime_settings }}"]
    backend: "{{ {} if __container_runtime_is_unmanaged else __container_runtime_backend }}"
    images: "{{ __container_runtime_pulls }}"
    rollout: "{{ __container_runtime_probes | combine({'step': 'apply'}) if quorum_host.state | default('') == 'complete' else {} }}"
    registries: "{{ [] if __container_runtime_is_unmanaged else __container_runtime_logins }}"
    hidden: "{{ __container_runtime_secrets }}"  # values to mask in the output
    proxy: "{{ quorum_proxy }}"  # passed so that the module can mask the proxy password
