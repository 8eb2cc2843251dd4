---
# Every containerd 2 reads version 3 of the format.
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
        runtimes:
          runc:
            runtime_type: io.containerd.runc.v2
            options:
              SystemdCgroup: true
__container_runtime_imports: "{{ (['/etc/containerd/conf.d/*.toml'] + container_runtime_config.imports | default([], true)) | unique }}"
__container_runtime_config: >-
  {{ __container_runtime_base_config | combine(container_runtime_config, {'imports': __container_runtime_imports}, recursive=true) }}
__container_runtime_toml: "{{ __container_runtime_config | quorum.kubernetes.to_toml }}"
# For host/containerd_edits.py. It appears in diffs, so it does not cover credentials.
__container_runtime_checksum: >-
  {{ (__container_runtime_toml | regex_replace('(?m)^(password|auth|identitytoken) = .*', '') | trim | hash('sha256'))[:16] }}
# Passwords and tokens of registries.
__container_runtime_secrets: >-
  {{ container_runtime_config.plugins | default({}) | dict2items | map(attribute='value.registry.configs', default={})
     | map('dict2items') | flatten | map(attribute='value.auth', default={}) | map('dict2items') | flatten
     | rejectattr('key', 'equalto', 'username') | map(attribute='value') | select }}
__container_runtime_crictl:
  runtime-endpoint: "{{ container_runtime_socket }}"
  image-endpoint: "{{ container_runtime_socket }}"
  timeout: 10
# Texts, since the lookup of a template copies all variables, and so the plans of all hosts.
__container_runtime_head: "{{ ansible_managed | default('Ansible managed') | comment }}"
__container_runtime_files:
  - path: /etc/containerd/config.toml
    mode: "{{ '0600' if __container_runtime_secrets else '0644' }}"
    validate: [containerd, --config, "%s", config, dump]
    content: |
      {{ __container_runtime_head }}
      # Checksum of the settings as they were written: {{ __container_runtime_checksum }}
      {{ __container_runtime_toml }}
  - path: /etc/crictl.yaml
    content: |
      {{ __container_runtime_head }}
      {{ __container_runtime_crictl | to_nice_yaml }}
__container_runtime_proxy_files:
  - path: /etc/containerd/proxy.env  # every user can read the settings of a unit, and a URL may have a password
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
  files: >-
    {{ __container_runtime_files + (container_runtime_mirrors | quorum.kubernetes.containerd_hosts_files)
       + (__container_runtime_proxy_files if quorum_proxy else []) }}
  # Removes mirrors and a proxy that are not in the inventory any more.
  purge:
    - pattern: /etc/containerd/certs.d/*/hosts.toml
      first_line: &ours "# Ansible managed (quorum.kubernetes)"
    - pattern: /etc/containerd/proxy.env
      first_line: *ours
    - pattern: /etc/systemd/system/containerd.service.d/proxy.conf
      first_line: *ours
  services:
    - name: containerd
      state: started
      enabled: true
      restart_on: [/etc/containerd/config.toml, /etc/containerd/proxy.env]
    - name: kubelet
      enabled: true
      state: "{{ 'started' if container_runtime_is_node | bool else omit }}"
__container_runtime_pulls:
  images: "{{ container_runtime_images }}"
  parallel: "{{ container_runtime_pull_parallel }}"
  cri_socket: "{{ container_runtime_socket }}"
__container_runtime_probes:
  cri_socket: "{{ container_runtime_socket }}"
  image: "{{ container_runtime_sandbox_image }}"
