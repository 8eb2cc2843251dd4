---
# The proxy environment for all downloads on this host.
quorum_proxy: "{{ __quorum_proxy if __quorum_proxy.https_proxy else {} }}"
__quorum_proxy:
  http_proxy: "{{ kube_http_proxy }}"
  https_proxy: "{{ kube_https_proxy or kube_http_proxy }}"
  no_proxy: "{{ quorum_host.no_proxy | default(kube_no_proxy) }}"

# What roles need to know about this host's container runtime. The counterpart in Python is host/runtime.py.
quorum_runtime: "{{ __quorum_runtimes[__quorum_runtime_name] | default(__quorum_runtimes.containerd) }}"
__quorum_runtime_name: >-
  {{ 'containerd' if 'kube_container_runtime' in
     (kube_own_variables.replace(',', ' ').split() if kube_own_variables is string else kube_own_variables or [])
     else kube_container_runtime | string }}
__quorum_runtimes:
  containerd:
    socket: unix:///run/containerd/containerd.sock
    keeps_containerd: false
    backend: {}
  docker:
    socket: unix:///var/run/cri-dockerd.sock
    keeps_containerd: true  # a reset never removes Docker Engine, which needs it
    backend:
      name: docker
      config: "{{ kube_docker_config or {} }}"
      version: "{{ kube_cri_dockerd_version }}"
      url: "{{ kube_cri_dockerd_archive_url }}"
      checksum: "{{ kube_cri_dockerd_archive_checksum or '' }}"

# The modules' `repository` option, or '' without a repository. Undefined variables become empty values, which the
# modules report. A templating error here would also stop check.yml and local backups.
quorum_backup_repository: "{{ __quorum_backup_repository | to_json if kube_backup_repository | default(true) else '' }}"
__quorum_backup_repository:
  url: "{{ kube_backup_repository | default('') }}"
  password: "{{ kube_backup_repository_password | default('', true) }}"
  environment: "{{ kube_backup_repository_environment | to_json | from_json | default({}, true) }}"
  ca_cert: "{{ kube_backup_repository_ca_cert | default('', true) }}"
  ssh_key: "{{ kube_backup_repository_ssh_key | default('', true) }}"
  known_hosts: "{{ kube_backup_repository_known_hosts | default('', true) }}"
  keep: "{{ kube_backup_repository_keep | default({}, true) }}"
