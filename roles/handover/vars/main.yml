---
# Without a pod network no node becomes Ready.
__handover_has_network: "{{ kube_network_plugin != 'none' or __quorum_cni != '' }}"
__handover_has_coredns: "{{ __handover_has_network and not handover_dns_disabled | bool }}"
__handover_may_lack_dns: >-
  {{ handover_dns_disabled | bool and quorum_plan.configuration | default([]) | selectattr('clusterDNS', 'defined') | length == 0 }}
__handover_cni_daemon_sets:
  flannel: kube-flannel/kube-flannel-ds
  calico: kube-system/calico-node
  cilium: kube-system/cilium
  none: "{{ __quorum_cni }}"
__handover_names: "{{ handover_nodes | map(attribute='name') }}"
# The steps that the plan found necessary. Without a plan, all steps run.
__handover_remaining: "{{ quorum_plan.left_to_hand_over | default({}) }}"
# These nodes must send a new heartbeat, because the last one may predate their change.
__handover_changed: >-
  {{ __handover_names | select('in', __handover_remaining.changed | default(__last_changed | default(__handover_names, true))) }}
__handover_nodes_to_patch: >-
  {{ __handover_remaining.nodes | default(handover_nodes) if handover_nodes == quorum_plan.nodes | default([]) else handover_nodes }}
# Nodes that still run an older version, for example because an upgrade could not drain them.
__handover_outdated: >-
  {{ __handover_health.nodes | default([]) | selectattr('name', 'in', __handover_names)
     | rejectattr('version', 'equalto', __quorum_version) | map(attribute='name') }}
__handover_summary:
  cluster: "{{ kube_cluster_name }}"
  version: "{{ __quorum_version }}"
  endpoint: "{{ handover_endpoint }}"
  kubeconfig: "{{ __quorum_kubeconfig_path }}"
  nodes: "{{ __handover_health.nodes | default([]) }}"
  next: >-
    {{ (['run upgrade.yml to upgrade ' ~ __handover_outdated | join(', ') ~ ' to ' ~ __quorum_version] if __handover_outdated else [])
       + (['distribute the new kubeconfig to everyone whose copy points to ' ~ handover_former_endpoints | join(' or ')]
          if handover_former_endpoints else [])
       + (['install a cluster DNS if you have none: dns.disabled turns off CoreDNS'] if __handover_may_lack_dns else [])
       + (quorum_plan.kubeconfig_hints | default([]) if __handover_kubeconfig.changed | default(false) else [])
       + __handover_health.next | default([])
       + ['kubectl --kubeconfig ' ~ __quorum_kubeconfig_path | expanduser | quote ~ ' get nodes'] }}
__handover_lines: >-
  {{ [kube_cluster_name ~ ' ' ~ __quorum_version ~ ' is running at ' ~ handover_endpoint,
      'kubeconfig: ' ~ __quorum_kubeconfig_path] + __handover_summary.next }}
