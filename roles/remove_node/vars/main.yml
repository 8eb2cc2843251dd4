---
# remove_node_speakers lists the healthy control planes that remain. API calls are delegated to the first one.
__remove_node_hosts: "{{ ([kube_remove_hosts or ''] | flatten | join(',')).split(',') | map('trim') | select | unique }}"
__remove_node_unknown: "{{ __remove_node_hosts | reject('in', remove_node_nodes) }}"
__remove_node_delegate: "{{ remove_node_speakers | first | default(inventory_hostname) }}"
# The cluster facts that this host reported. Workers and unreachable hosts report none.
__remove_node_api: "{{ (__preflight_info.host | default({})).cluster | default({}, true) }}"
__remove_node_host_plans: "{{ hostvars[__remove_node_delegate].quorum_plan.hosts }}"
__remove_node_removal_plan: "{{ hostvars[__remove_node_delegate].__remove_node_plan }}"
__remove_node_steps: "{{ __remove_node_removal_plan.removals[inventory_hostname] }}"
__remove_node_is_control_plane: "{{ __remove_node_steps.kind in ['control_plane', 'dead_control_plane'] }}"
# Those of this host, and those of the delegate.
__remove_node_snapshots: "{{ __remove_node_found.results | default([{}, {}]) | map(attribute='snapshots', default=[]) }}"
__remove_node_has_newest: >-
  {{ __remove_node_snapshots[0] | length > 0
     and ((__remove_node_snapshots[1] + __remove_node_snapshots[0]) | sort(attribute='created') | last).host == inventory_hostname }}
__remove_node_keeps_snapshots: "{{ __remove_node_has_newest and __remove_node_saved.path is not defined }}"
__remove_node_summary:
  cluster: "{{ kube_cluster_name }}"
  nodes: "{{ __remove_node_health.nodes | default([]) }}"
  next: "{{ __remove_node_removal_plan.next }}"
