---
- name: Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: Load the kernel variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.node
    tasks_from: settings
    public: true

- name: Load the containerd variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.container_runtime
    tasks_from: settings
    public: true

- name: Load the load balancer variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.load_balancer
    tasks_from: settings
    public: true

- name: Install packages, configure the host and pull images
  quorum.kubernetes.host_setup:
    packages: "{{ __kube_packages_settings }}"
    configurations: >-
      {{ __host_files + ([__node_settings] + __host_runtime_settings if host_is_node | bool else [])
         + ([__load_balancer_settings] if host_has_load_balancer | bool else []) }}
    images: "{{ __container_runtime_pulls if host_is_node | bool else {} }}"
    rollout: "{{ __host_rollout if host_rollout != 'none' else {} }}"
    runtimes: "{{ container_runtime_runtimes if host_is_node | bool and not __host_keeps_runtime else {} }}"
    backend: "{{ __container_runtime_backend if host_is_node | bool and not __host_keeps_runtime else {} }}"
    registries: "{{ __container_runtime_logins if host_is_node | bool and not __host_keeps_runtime else [] }}"
    hidden: "{{ __container_runtime_secrets if host_is_node | bool else [] }}"  # values to mask in the output
    proxy: "{{ quorum_proxy }}"
  register: __host_setup
