---
__node_families:
  debian: {modules: [], network_managers: []}
  redhat: {modules: [nf_conntrack], network_managers: [NetworkManager]}
__node_family: "{{ __node_families[node_os_family] }}"
__node_network_manager_files:
  NetworkManager:
    path: &network_manager /etc/NetworkManager/conf.d/90-kubernetes.conf
    content: |
      # Ansible managed (quorum.kubernetes)
      [keyfile]
      unmanaged-devices+=interface-name:{{ __node_pod_interfaces | join(';interface-name:') }}
  # networkd reads this file when it next starts. It is not restarted, because that reconfigures all links.
  systemd-networkd:
    path: /etc/systemd/networkd.conf.d/90-kubernetes.conf
    content: |
      # Ansible managed (quorum.kubernetes)
      [Network]
      ManageForeignRoutingPolicyRules=no
__node_network_files: >-
  {{ (__node_family.network_managers + quorum_host.network_managers | default([])) | unique
     | map('extract', __node_network_manager_files) }}
# A running node that gets the file only now uses it from its next boot, so that its pod interfaces are not touched.
__node_network_services: >-
  {{ [__node_network_manager_service] if 'NetworkManager' in __node_family.network_managers
     + ([] if quorum_host.state | default('') == 'complete' else quorum_host.network_managers | default([])) else [] }}
__node_network_manager_service: {name: NetworkManager, reload_on: [*network_manager]}
__node_pod_interfaces: [cni0, flannel*, cali*, tunl*, "*.calico", "*.cali", cilium_*, lxc*, kube-ipvs0, nodelocaldns]
__node_ipvs_modules: [ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh, nf_conntrack]
__node_modules: >-
  {{ (['overlay', 'br_netfilter'] + node_kernel_modules
      + (['nf_conntrack'] if (node_sysctls or {}) | select('search', 'nf_conntrack') | list else [])) | unique
     + __node_family.modules + (__node_ipvs_modules if kube_proxy_mode == 'ipvs' else []) }}
# The kernel takes 1 and 0 for true and false.
__node_booleans: "{{ (node_sysctls or {}) | dict2items | selectattr('value', 'boolean') }}"
__node_ipv4_sysctls:
  net.ipv4.ip_forward: 1
  net.bridge.bridge-nf-call-iptables: 1
  net.bridge.bridge-nf-call-ip6tables: 1
__node_ipv6_sysctls:
  net.ipv6.conf.all.forwarding: 1
# With forwarding on, the kernel ignores router advertisements and drops their routes, unless accept_ra is 2.
__node_router_sysctls: >-
  {{ dict(node_router_interfaces | map('regex_replace', '^(.+)$', 'net/ipv6/conf/\1/accept_ra') | product([2]))
     if ':' in kube_pod_subnet else {} }}
# Normally the kubelet sets these. With protectKernelDefaults it does not start unless they are set.
__node_kubelet_sysctls:
  kernel.keys.root_maxbytes: 25000000
  kernel.keys.root_maxkeys: 1000000
  kernel.panic: 10
  kernel.panic_on_oops: 1
  vm.overcommit_memory: 1
  vm.panic_on_oom: 0
__node_all_sysctls: >-
  {{ __node_ipv4_sysctls | combine(__node_ipv6_sysctls if ':' in kube_pod_subnet else {},
                                   __node_kubelet_sysctls if node_kernel_defaults | bool else {},
                                   quorum_host.sysctls | default({}), node_sysctls or {},
                                   dict(__node_booleans | map(attribute='key')
                                        | zip(__node_booleans | map(attribute='value') | map('int')))) }}
__node_header: "{{ ansible_managed | default('Ansible managed') | comment }}"
# The file contents are inline because a template lookup is slow: it copies all variables, including every host's plan.
__node_files:
  - path: /etc/modules-load.d/90-kubernetes.conf
    content: |
      {{ __node_header }}
      {% for module in __node_modules %}
      {{ module }}
      {% endfor %}
  - path: /etc/sysctl.d/90-kubernetes.conf
    content: |
      {{ __node_header }}
      {% for name, value in __node_all_sysctls.items() %}
      {{ name }} = {{ value }}
      {% endfor %}
# kubeadm_info reads this file to remember the interfaces, which it could not detect while router advertisements are paused.
__node_router_files:
  - path: /etc/sysctl.d/90-kubernetes-routers.conf
    content: |
      {{ __node_header }}
      {% for name, value in __node_router_sysctls.items() %}
      {{ name }} = {{ value }}
      {% endfor %}
# Packages and kubeadm reset these permissions and then restart the kubelet, so the kubelet's unit restores them.
__node_permissions_path: /etc/systemd/system/kubelet.service.d/file-permissions.conf
__node_permissions_files:
  - path: "{{ __node_permissions_path }}"
    content: |
      {{ __node_header }}
      [Service]
      ExecStartPre=-/bin/chmod -f 0600 /var/lib/kubelet/config.yaml /lib/systemd/system/kubelet.service
      ExecStartPre=-/bin/chmod -f 0600 /lib/systemd/system/%n.d/10-kubeadm.conf /etc/systemd/system/%n.d/10-kubeadm.conf
      ExecStartPre=-/bin/sh -c 'test -d /var/lib/etcd/member && systemd-sysusers --inline "u etcd -" \
        && chown etcd:etcd /var/lib/etcd && chmod 0700 /var/lib/etcd'
__node_route_file:
  path: &service_route /etc/systemd/system/quorum-service-route.service
  content: "{{ quorum_host.service_route }}"
__node_route_service: {name: quorum-service-route, state: started, enabled: true, restart_on: [*service_route]}
__node_settings:
  kernel_modules: "{{ __node_modules + quorum_host.cni_modules | default([]) }}"
  sysctls: "{{ __node_router_sysctls | combine(__node_all_sysctls) }}"  # accept_ra must be set before forwarding
  swap_off: "{{ kube_swap_off }}"
  files: >-
    {{ __node_files + __node_network_files + (__node_router_files if __node_router_sysctls else [])
       + (__node_permissions_files if node_file_permissions | bool else [])
       + ([__node_route_file] if quorum_host.service_route | default('') else []) }}
  absent: "{{ [] if node_file_permissions | bool else [__node_permissions_path] }}"
  services: >-
    {{ __node_network_services + ([__node_route_service] if quorum_host.service_route | default('') else [])
       + ([{'name': 'kubelet', 'restart_on': [__node_permissions_path]}] if node_file_permissions | bool else []) }}
