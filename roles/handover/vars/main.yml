---
# Without a pod network no node becomes Ready.
__handover_has_network: "{{ handover_network_plugin != 'none' }}"
# What runs on every node, and starts anew there one by one when its settings change.
__handover_network_pods:
  flannel: kube-flannel/kube-flannel-ds
  calico: kube-system/calico-node
  cilium: kube-system/cilium
__handover_names: "{{ handover_nodes | map(attribute='name') }}"
# The plan knows what is done already. Without it everything is done again.
__handover_left: "{{ quorum_plan.left_to_hand_over | default({}) }}"
# Their last heartbeat may be older than their change.
__handover_changed: "{{ __handover_names | select('in', __handover_left.changed | default(__handover_names)) }}"
__handover_relabelled: >-
  {{ __handover_left.nodes | default(handover_nodes) if handover_nodes == quorum_plan.nodes | default([]) else handover_nodes }}
# Nodes with an old version, because an upgrade could not drain them.
__handover_behind: >-
  {{ __handover_health.nodes | default([]) | selectattr('name', 'in', __handover_names)
     | rejectattr('version', 'equalto', handover_version) | map(attribute='name') }}
__handover_summary:
  cluster: "{{ handover_cluster_name }}"
  version: "{{ handover_version }}"
  endpoint: "{{ handover_endpoint }}"
  kubeconfig: "{{ handover_kubeconfig_path }}"
  nodes: "{{ __handover_health.nodes | default([]) }}"
  next: >-
    {{ (['run upgrade.yml: ' ~ __handover_behind | join(', ') ~ ' not at ' ~ handover_version ~ ' yet'] if __handover_behind else [])
       + (['give the new kubeconfig to all who have a copy that names ' ~ handover_former_endpoints | join(' or ')]
          if handover_former_endpoints else [])
       + (['install a cluster DNS unless you have one: dns.disabled is set'] if handover_dns_disabled | bool else [])
       + __handover_health.next | default([])
       + ['kubectl --kubeconfig ' ~ handover_kubeconfig_path ~ ' get nodes'] }}
__handover_lines: >-
  {{ [handover_cluster_name ~ ' ' ~ handover_version ~ ' answers at ' ~ handover_endpoint,
      'its kubeconfig is ' ~ handover_kubeconfig_path] + __handover_summary.next }}
