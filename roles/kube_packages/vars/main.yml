---
# Ansible evaluates an expression again on every use and for every host, so for speed each list is built in a single expression.

# A kubelet that is older than the cluster keeps its version, because upgrading it requires the drain in upgrade.yml.
__kube_packages_version: "{{ quorum_host.version | default('') or kube_packages_version }}"
__kube_packages_minor: "{{ __kube_packages_version.split('.')[:2] | join('.') }}"
# `os` replaces {os} in URLs instead of the distribution's ID. Every node needs the `packages`.
# The kubelet only recommends iptables, which hostPorts and reset.yml need.
__kube_packages_families:
  debian: {os: "", packages: [{name: iptables}]}
  redhat: {os: rhel, packages: [{name: iptables-nft}, {name: openssl}]}
__kube_packages_family: "{{ __kube_packages_families[kube_packages_os.family | default('debian')] }}"
__kube_packages_os_id: "{{ __kube_packages_family.os or kube_packages_os.id | default('debian') }}"

__kube_packages_node_repositories: >-
  {{ [{'name': 'kubernetes',
       'uris': [kube_package_repository | replace('{minor}', __kube_packages_minor)],
       'key_url': kube_package_key_url | replace('{minor}', __kube_packages_minor),
       'key_fingerprint': [kube_package_key_fingerprint] | flatten | join(',')},
      {'name': 'containerd',
       'uris': [kube_containerd_repository.url | replace('{os}', __kube_packages_os_id)],
       'suites': [kube_containerd_repository.suite | replace('{codename}', kube_packages_os.codename | default(''))],
       'components': ([kube_containerd_repository.components | default([])] | flatten | join(' ')).split(),
       'key_url': kube_containerd_key_url | replace('{os}', __kube_packages_os_id),
       'key_fingerprint': [kube_containerd_key_fingerprint] | flatten | join(',')}] }}

__kube_packages_held: [containerd.io, kubeadm, kubelet, kubectl, kubernetes-cni, cri-tools]
__kube_packages_node_packages: >-
  {{ [{'name': 'containerd.io', 'version': kube_packages_containerd_version},
      {'name': 'kubeadm', 'version': __kube_packages_version ~ '-*'},
      {'name': 'kubelet', 'version': __kube_packages_version ~ '-*'},
      {'name': 'kubectl', 'version': __kube_packages_version ~ '-*'}]
     | rejectattr('name', 'in', ['containerd.io'] if quorum_host.unmanaged_runtime | default(false) else [])
     | map('combine', {'allow_downgrade': kube_packages_allow_downgrade | bool}) | list
     + [{'name': 'kubernetes-cni'}, {'name': 'cri-tools'}] }}
__kube_packages_distribution: >-
  {{ (kube_packages_required + (__kube_packages_family.packages if kube_packages_node | bool else []))
     | rejectattr('name', 'in', kube_packages_more | map(attribute='name') | list) | list + kube_packages_more }}
# The node packages to install now. With kube_packages_fetch, the others are downloaded.
__kube_packages_selected: "{{ kube_packages_only or __kube_packages_held }}"
# Check mode does not transfer a bundle, so the host would try to download the repositories' keys.
__kube_packages_desired: >-
  {% set omitted = ['containerd.io', 'containerd'] if quorum_host.unmanaged_runtime | default(false) else [] -%}
  {{ {'repositories': [] if ansible_check_mode and __host_bundle.changes | default([])
                      else __kube_packages_node_repositories | rejectattr('name', 'in', omitted) | list,
      'packages': __kube_packages_node_packages | selectattr('name', 'in', __kube_packages_selected) | list + __kube_packages_distribution,
      'fetch': __kube_packages_node_packages | rejectattr('name', 'in', __kube_packages_selected) if kube_packages_fetch | bool else [],
      'hold': __kube_packages_held | reject('in', omitted) | list}
     if kube_packages_node | bool else {'packages': __kube_packages_distribution} }}
__kube_packages_timeouts:
  lock_timeout: "{{ kube_packages_lock_timeout }}"
__kube_packages_settings: "{{ __kube_packages_desired | combine(__kube_packages_timeouts) }}"

# A package is removed only if its repository's file exists. This marker file shows that this role installed it.
# The file also lists the packages that were installed beforehand; those are never removed.
__kube_packages_node_absent:
  - name: kubelet
    repository: kubernetes
    service: kubelet
  - name: kubeadm
    repository: kubernetes
    leftovers: [/usr/local/bin/etcdutl]  # installed by upgrades and backups
  - name: kubectl
    repository: kubernetes
  - name: kubernetes-cni
    repository: kubernetes
  - name: cri-tools
    repository: kubernetes
    leftovers: [/etc/crictl.yaml]
  - name: ipset
    marker_file: &ipset /var/lib/misc/quorum-installed-ipset
    marker_line: ipset
    leftovers: [*ipset]
  - name: ipvsadm
    marker_file: &ipvsadm /var/lib/misc/quorum-installed-ipvsadm
    marker_line: ipvsadm
    leftovers: [*ipvsadm]
  - name: containerd.io
    repository: containerd
    service: containerd
    leftovers: "{{ __kube_packages_containerd_leftovers }}"
__kube_packages_containerd_leftovers:
  - /etc/containerd
  - /etc/systemd/system/containerd.service.d/proxy.conf
  - /opt/containerd
  - /run/containerd
  - /run/nri
  - /var/lib/containerd
__kube_packages_absent: >-
  {{ (kube_packages_unwanted + (__kube_packages_node_absent if kube_packages_node | bool else []))
     | rejectattr('name', 'in', __kube_packages_retained) }}
__kube_packages_absent_repositories: >-
  {{ ['kubernetes', 'containerd'] | reject('in', __kube_packages_retained) if kube_packages_node | bool else [] }}
__kube_packages_retained: "{{ ['containerd.io', 'containerd'] if quorum_runtime.keeps_containerd else [] }}"
