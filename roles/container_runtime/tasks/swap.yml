---
- name: Swap | Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: "Swap | Replace the unmanaged containerd: {{ __container_runtime_step }}"
  quorum.kubernetes.containerd_swap:
    step: "{{ __container_runtime_step }}"
    version: "{{ kube_packages_containerd_version }}"
    setup:
      packages:
        repositories: "{{ __kube_packages_node_repositories | selectattr('name', 'equalto', 'containerd') }}"
        lock_timeout: "{{ kube_packages_lock_timeout }}"
      configurations: ["{{ __container_runtime_settings }}"]
      runtimes: "{{ container_runtime_runtimes }}"
      rollout: >-
        {{ quorum_host.rollout.probes | combine(__container_runtime_probes, __container_runtime_swap_timeout) }}
    hidden: >-
      {{ (__container_runtime_secrets + __container_runtime_logins | map(attribute='auth') | list
          + __container_runtime_logins | map(attribute='client') | list) | select }}
    proxy: "{{ quorum_proxy }}"
  register: __container_runtime_swap
