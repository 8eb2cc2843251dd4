---
# The proxy environment for all downloads on this host.
quorum_proxy: "{{ __quorum_proxy if __quorum_proxy.https_proxy else {} }}"
__quorum_proxy:
  http_proxy: "{{ kube_http_proxy }}"
  https_proxy: "{{ kube_https_proxy or kube_http_proxy }}"
  no_proxy: "{{ quorum_host.no_proxy | default(kube_no_proxy) }}"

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
