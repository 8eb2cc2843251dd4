---
# Every containerd 2.x supports config version 3.
__container_runtime_base_config:
  version: 3
  plugins:
    io.containerd.cri.v1.images:
      pinned_images:
        sandbox: "{{ container_runtime_sandbox_image }}"
      registry:
        config_path: /etc/containerd/certs.d
    io.containerd.cri.v1.runtime:
      containerd:
        default_runtime_name: runc
        runtimes: "{{ __container_runtime_runc | combine(container_runtime_runtimes) }}"
__container_runtime_runc:
  runc:
    runtime_type: io.containerd.runc.v2
    options:
      SystemdCgroup: true
__container_runtime_imports: "{{ (['/etc/containerd/conf.d/*.toml'] + kube_containerd_config.imports | default([], true)) | unique }}"
# containerd would lose its images and containers in another directory.
__container_runtime_directories: >-
  {{ quorum_host.containerd_directories | default({}) | dict2items | rejectattr('key', 'in', kube_containerd_config) | items2dict }}
__container_runtime_snapshotter: >-
  {{ {'plugins': {'io.containerd.cri.v1.images': {'snapshotter': quorum_host.containerd_snapshotter} } }
     if quorum_host.containerd_snapshotter | default('') else {} }}
__container_runtime_config: >-
  {{ __container_runtime_base_config
     | combine(__container_runtime_directories, __container_runtime_snapshotter, kube_containerd_config,
               {'imports': __container_runtime_imports}, recursive=true) }}
__container_runtime_toml: "{{ __container_runtime_config | quorum.kubernetes.to_toml }}"
# Registry passwords and tokens.
__container_runtime_secrets: >-
  {{ kube_containerd_config.plugins | default({}) | dict2items | map(attribute='value.registry.configs', default={})
     | map('dict2items') | flatten | map(attribute='value.auth', default={}) | map('dict2items') | flatten
     | rejectattr('key', 'equalto', 'username') | map(attribute='value') | select }}
__container_runtime_logins: "{{ kube_registries | quorum.kubernetes.registry_logins }}"
__container_runtime_crictl: >-
  {{ {'runtime-endpoint': container_runtime_socket, 'image-endpoint': container_runtime_socket, 'timeout': 10} }}
# The file contents are inline because a template lookup is slow: it copies all variables, including every host's plan.
__container_runtime_header: "{{ ansible_managed | default('Ansible managed') | comment }}"
__container_runtime_files:
  - path: /etc/containerd/config.toml
    mode: "{{ '0600' if __container_runtime_secrets else '0644' }}"
    validate: [containerd, --config, "%s", config, dump]
    # _runtime/containerd_edits.py detects manual changes by this checksum. The checksum is shown in diffs, so it omits credentials.
    content: |
      {% set checksum = (__container_runtime_toml | regex_replace('(?m)^(password|auth|identitytoken) = .*', '')
                         | trim | hash('sha256'))[:16] %}
      {{ __container_runtime_header }}
      # Checksum of the settings as they were written: {{ checksum }}
      {{ __container_runtime_toml }}
  - &crictl
    path: /etc/crictl.yaml
    content: |
      {{ __container_runtime_header }}
      {{ __container_runtime_crictl | to_nice_yaml }}
__container_runtime_proxy_files:
  - path: /etc/containerd/proxy.env  # not in the unit, which every user can read: a URL may contain a password
    mode: "0600"
    content: |
      # Ansible managed (quorum.kubernetes)
      http_proxy={{ quorum_proxy.http_proxy }}
      https_proxy={{ quorum_proxy.https_proxy }}
      no_proxy={{ quorum_proxy.no_proxy }}
  - path: /etc/systemd/system/containerd.service.d/proxy.conf
    content: |
      # Ansible managed (quorum.kubernetes)
      [Service]
      EnvironmentFile=-/etc/containerd/proxy.env
__container_runtime_settings:
  # The mount guards matter only when a service starts, so they are not in restart_on.
  files: >-
    {{ container_runtime_files + __container_runtime_files + quorum_host.mount_guards | default([])
       + (kube_registry_mirrors | quorum.kubernetes.containerd_hosts_files('/etc/containerd/certs.d', __container_runtime_logins))
       + (__container_runtime_proxy_files if quorum_proxy else []) }}
  absent: &bypass [/etc/cni/net.d/00-0-quorum-reset.conflist]  # left by a killed reset, it would hide the pod network
  # Removes mirrors, a proxy and private registries that are no longer in the inventory.
  purge:
    - pattern: /etc/containerd/certs.d/*/hosts.toml
      first_line: &managed "# Ansible managed (quorum.kubernetes)"
    - pattern: /etc/containerd/proxy.env
      first_line: *managed
    - pattern: /etc/systemd/system/containerd.service.d/proxy.conf
      first_line: *managed
    - pattern: /etc/containerd/certs.d/*/*
      first_line: "# Ansible managed (quorum.kubernetes) for a private registry"
  services:
    - name: containerd
      state: started
      enabled: true
      restart_on: >-
        {{ ['/etc/containerd/config.toml', '/etc/containerd/proxy.env', '/etc/systemd/system/containerd.service.d/proxy.conf']
           + ['/run/quorum/trust-changed'] + container_runtime_files | map(attribute='path') | list }}
    - &kubelet
      name: kubelet
      enabled: true
      state: "{{ 'started' if container_runtime_is_node | bool else omit }}"
# A node with an unmanaged runtime gets only the files of crictl and the kubelet.
__container_runtime_is_unmanaged: "{{ quorum_host.unmanaged_runtime | default(false) }}"
__container_runtime_crictl_file: *crictl
__container_runtime_client_settings:
  files: "{{ [__container_runtime_crictl_file] + quorum_host.mount_guards | selectattr('path', 'search', 'kubelet') | list }}"
  absent: *bypass
  services: [*kubelet]
__container_runtime_backend: >-
  {{ quorum_runtime.backend | combine({'mirrors': kube_registry_mirrors, 'sandbox_image': container_runtime_sandbox_image}) }}
__container_runtime_pulls:
  images: "{{ container_runtime_images }}"
  parallel: "{{ container_runtime_pull_parallel }}"
  cri_socket: "{{ container_runtime_socket }}"
__container_runtime_probes:
  cri_socket: "{{ container_runtime_socket }}"
  image: "{{ container_runtime_sandbox_image }}"
__container_runtime_swap_timeout:
  timeout: "{{ host_rollout_timeout | default(180) }}"
