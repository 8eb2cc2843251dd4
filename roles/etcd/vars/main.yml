---
__etcd_data_directory: "{{ quorum_host.etcd_directory | default(kube_etcd_data_directory, true) }}"
__etcd_expose_metrics: "{{ quorum_plan.etcd.expose_metrics | default(kube_metrics) }}"
# Backups also need openssl.
__etcd_packages:
  - name: openssl
# The PKI is outside /etc/kubernetes, where kubeadm reset would delete it.
__etcd_pki: /etc/etcd/pki
__etcd_this_member: "{{ etcd_members | selectattr('name', 'equalto', etcd_name) | first }}"

# A host that was not inspected is assumed to have data, so that an empty cluster is never bootstrapped by mistake.
__etcd_data_present: "{{ etcd_hosts | map('extract', hostvars, ['__etcd_release', 'has_data']) | map('default', true) }}"
__etcd_all_members_empty: "{{ __etcd_data_present | select | length == 0 }}"

# The server and peer certificates need client usage: a member connects to its peers, and its gRPC gateway to itself.
__etcd_member_certificates:
  - name: server
    common_name: "{{ etcd_name }}"
    names: "{{ [etcd_name, __etcd_this_member.address, 'localhost', '127.0.0.1'] | unique }}"
    usages: [server, client]
    owner: etcd
  - name: peer
    common_name: "{{ etcd_name }}"
    names: "{{ [etcd_name, __etcd_this_member.address] | unique }}"
    usages: [server, client]
    owner: etcd
  - name: client
    common_name: etcd-health-check
    usages: [client]
__etcd_client_certificates:
  - name: apiserver
    common_name: kube-apiserver-etcd-client
    usages: [client]

__etcd_play_hosts: "{{ ansible_play_hosts_all }}"
__etcd_reports: "{{ dict(__etcd_play_hosts | zip(__etcd_play_hosts | map('extract', hostvars, '__etcd_report'))) }}"
__etcd_signing: "{{ __etcd_reports | quorum.kubernetes.etcd_signing(etcd_hosts) }}"
__etcd_all_signed: "{{ __etcd_signed.certificates | default({}) }}"
__etcd_certificates: "{{ __etcd_report.certificates | combine(__etcd_all_signed[inventory_hostname] | default({})) }}"
# A host keeps its own ca.crt, because the bundles differ while a stage of a rotation is rolled out.
__etcd_ca: "{{ __etcd_report.ca or __etcd_signed.ca | default(__etcd_signing.ca) }}"

__etcd_settings:
  name: "{{ etcd_name }}"
  data-dir: "{{ __etcd_data_directory }}"
  listen-client-urls: "{{ __etcd_this_member.client_url | default('') }},https://127.0.0.1:2379"
  advertise-client-urls: "{{ __etcd_this_member.client_url | default('') }}"
  listen-peer-urls: "{{ __etcd_this_member.peer_url | default('') }}"
  initial-advertise-peer-urls: "{{ __etcd_this_member.peer_url | default('') }}"
  listen-metrics-urls: "http://{{ '0.0.0.0' if __etcd_expose_metrics | bool else '127.0.0.1' }}:2381"
  cert-file: "{{ __etcd_pki }}/server.crt"
  key-file: "{{ __etcd_pki }}/server.key"
  trusted-ca-file: "{{ __etcd_pki }}/ca.crt"
  client-cert-auth: "true"
  peer-cert-file: "{{ __etcd_pki }}/peer.crt"
  peer-key-file: "{{ __etcd_pki }}/peer.key"
  peer-trusted-ca-file: "{{ __etcd_pki }}/ca.crt"
  peer-client-cert-auth: "true"
  quota-backend-bytes: "{{ kube_etcd_quota_mib | int * 1024 * 1024 }}"
  auto-compaction-mode: periodic
  auto-compaction-retention: "{{ kube_etcd_compaction_retention }}"
  logger: zap

__etcd_restart_on:
  - /etc/etcd/etcd.env
  - /etc/systemd/system/etcd.service
  - /usr/local/bin/etcd
__etcd_common_files:
  - path: "{{ __etcd_pki }}/ca.crt"
    content: "{{ __etcd_ca }}"
__etcd_client_files:
  - path: "{{ __etcd_pki }}/apiserver.crt"
    content: "{{ __etcd_certificates.apiserver | default('') }}"
__etcd_member_files:
  - path: "{{ __etcd_pki }}/server.crt"
    content: "{{ __etcd_certificates.server | default('') }}"
  - path: "{{ __etcd_pki }}/peer.crt"
    content: "{{ __etcd_certificates.peer | default('') }}"
  - path: "{{ __etcd_pki }}/client.crt"
    content: "{{ __etcd_certificates.client | default('') }}"
__etcd_certificate_files: "{{ __etcd_common_files + (__etcd_member_files if etcd_is_member | bool else __etcd_client_files) }}"
__etcd_setting_files:
  - path: /etc/etcd/etcd.env
    content: "{{ lookup('ansible.builtin.template', 'etcd.env.j2') }}"
  - path: "{{ __etcd_unit_path | default('/etc/systemd/system/etcd.service') }}"
    content: "{{ lookup('ansible.builtin.template', 'etcd.service.j2') }}"
