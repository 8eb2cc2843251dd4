---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
load_balancer_backends: "{{ quorum_plan.load_balancer.backends | default([]) }}"
load_balancer_bind_addresses: "{{ [quorum_plan.load_balancer.bind_address | default('')] | select }}"
load_balancer_os_family: "{{ quorum_host.os.family | default('debian') }}"
load_balancer_port: "{{ quorum_plan.load_balancer.bind_port | default(kube_load_balancer_port) }}"
load_balancer_localhost_port: "{{ quorum_host.localhost_port | default(0) }}"
load_balancer_stats_port: "{{ 0 if quorum_host.is_node | default(false) and not load_balancer_vip else 8404 }}"
load_balancer_vip: "{{ quorum_plan.load_balancer.vip if __load_balancer_vrrp_settings else '' }}"
load_balancer_vip_prefix: "{{ __load_balancer_vrrp_settings.vip_prefix | default(32) }}"
load_balancer_vip_interface: "{{ __load_balancer_vrrp_settings.vip_interface | default('') }}"
load_balancer_priority: "{{ __load_balancer_vrrp_settings.priority | default(100) }}"
load_balancer_address: "{{ __load_balancer_vrrp_settings.address | default(quorum_host.node_ip) | default('') }}"
# The old API endpoint's bind addresses and virtual IPs, which stay until all nodes use the new endpoint.
load_balancer_before: "{{ quorum_plan.load_balancer.before[inventory_hostname] | default({}) }}"
# The services (haproxy, keepalived) that only the old API endpoint needed.
load_balancer_unneeded: "{{ quorum_plan.load_balancer.unneeded[inventory_hostname] | default([]) }}"
load_balancer_peers: "{{ __load_balancer_vrrp_settings.peers | default([]) }}"
