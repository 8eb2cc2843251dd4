---
__defrag_planned: "{{ quorum_plan.hosts | default({}) | dict2items }}"
# The hosts that are unreachable or excluded by --limit.
__defrag_absent: "{{ __defrag_planned | selectattr('value.state', 'equalto', 'unknown') | map(attribute='key') }}"
__defrag_servers: "{{ __defrag_planned | selectattr('value.roles', 'contains', 'control_plane' if defrag_stacked | bool else 'etcd') }}"
# The host of each member, by member name. Empty for an unmanaged etcd.
__defrag_hosts: >-
  {{ dict(__defrag_servers | map(attribute='value.node_name' if defrag_stacked | bool else 'key')
          | zip(__defrag_servers | map(attribute='key'))) }}
# Only a stacked member has its own API server. The recovery of a full etcd must not depend on load balancers or API servers.
__defrag_drain_from: >-
  {{ defrag_load_balancers if defrag_stacked | bool and __defrag_member.name in __defrag_hosts and not __defrag_compaction.full else [] }}
