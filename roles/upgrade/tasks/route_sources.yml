---
- name: Route | Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: Route | Try the packages and images of each step
  quorum.kubernetes.kube_upgrade_sources:
    steps: "{{ __upgrade_route.sources[inventory_hostname] }}"
    repositories: "{{ __kube_packages_node_repositories }}"
    etcd_archive: >-
      {{ {'url': kube_etcd_archive_url, 'checksum': kube_etcd_archive_checksum or ''} if kube_upgrade_snapshot | bool else {} }}
    proxy: "{{ quorum_proxy }}"
  vars:
    __kube_packages_minor: "{minor}"
  register: __upgrade_sources
