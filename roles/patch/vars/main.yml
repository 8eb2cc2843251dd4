---
__patch_is_control_plane: "{{ 'control_plane' in quorum_host.roles }}"
# rollout_order has the holder of the virtual IP after the other load balancers.
__patch_order: "{{ (quorum_plan.rollout_order + ansible_play_hosts) | unique(case_sensitive=true) | select('in', ansible_play_hosts) }}"
__patch_step: "{{ __patch_plan.steps | selectattr('host', 'equalto', inventory_hostname) | first }}"
# Hosts that failed are no longer in ansible_play_hosts.
__patch_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"

__patch_containerd_version: "{{ (quorum_host.containerd_version | default('') or kube_containerd_version) if quorum_host.is_node else '' }}"
__patch_swap: "{{ [__container_runtime_swap.route] if quorum_host.adopts_runtime | default(false) else [] }}"
__patch_controller_boot_id: "{{ lookup('ansible.builtin.file', '/proc/sys/kernel/random/boot_id', errors='ignore') or '' }}"
__patch_probes: "{{ quorum_host.rollout.probes | combine({'timeout': patch_containerd_timeout | int}) }}"
__patch_virtual_endpoint: >-
  {{ __patch_virtual_host ~ ':' ~ quorum_plan.load_balancer.bind_port
     if __patch_virtual_ip and quorum_host.rollout.probes.load_balancer_peers | default([]) else '' }}
__patch_virtual_ip: "{{ quorum_plan.load_balancer.vip }}"
__patch_virtual_host: "{{ '[' ~ __patch_virtual_ip ~ ']' if ':' in __patch_virtual_ip else __patch_virtual_ip }}"

__patch_has_external_etcd: "{{ 'etcd' in quorum_host.roles }}"
__patch_has_etcd: "{{ __patch_has_external_etcd or (__patch_is_control_plane and not quorum_plan.etcd.external) }}"
__patch_external_etcd:
  member: "{{ inventory_hostname }}"
  host: "{{ inventory_hostname }}"
  endpoints: "{{ quorum_plan.etcd.members | selectattr('address') | map(attribute='client_url') }}"
  ca_cert: /etc/etcd/pki/ca.crt
  client_cert: /etc/etcd/pki/client.crt
  client_key: /etc/etcd/pki/client.key
__patch_stacked_etcd:
  member: "{{ quorum_host.node_name }}"
  host: "{{ quorum_plan.first_control_plane }}"
__patch_etcd: "{{ __patch_external_etcd if __patch_has_external_etcd else __patch_stacked_etcd }}"
