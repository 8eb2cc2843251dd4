---
# This runs first, because it fails if another etcd is installed on the host.
- name: Install | Install etcd
  quorum.kubernetes.etcd_release:
    version: "{{ etcd_version }}"
    url: "{{ kube_etcd_archive_url }}"
    checksum: "{{ kube_etcd_archive_checksum or '' }}"
    data_directory: "{{ __etcd_data_directory }}"
    proxy: "{{ quorum_proxy }}"
  when: etcd_is_member | bool
  register: __etcd_release

- name: Install | Install openssl
  quorum.kubernetes.host_packages:
    packages: "{{ __etcd_packages }}"
    proxy: "{{ quorum_proxy }}"
