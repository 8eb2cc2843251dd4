---
__reset_prompt: "This removes cluster '{{ kube_cluster_name }}' and its data from all hosts in this run. Type the cluster name to confirm"
__reset_answer: "{{ (reset_confirm | string).split(',')[0] or (__reset_prompt_result.user_input | default('')) }}"
# A removed node that remains an external etcd member keeps its snapshots.
__reset_deletes_snapshots: >-
  {{ not reset_keep_snapshots | bool
     and (reset_etcd_member | bool or (reset_node | bool and 'etcd' not in quorum_host.roles | default([]))) }}
__reset_snapshots: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='__reset_selected', default=[]) | flatten }}
# Patterns that match unmanaged configuration. The load_balancer role uses the same ones.
__reset_haproxy_unmanaged_patterns:
  - path: /etc/haproxy/haproxy.cfg
    pattern: (frontend|backend|listen)\s+(?!\s|kube_api(_clients)?$|local(host_api)?$)
__reset_keepalived_unmanaged_patterns:
  - path: /etc/keepalived/keepalived.conf
    pattern: (virtual_server|vrrp_instance\s+(?!\s|kube_api\b))

# A package is removed only if its configuration contains nothing but what this collection writes.
__reset_haproxy_packages:
  - name: haproxy
    marker_file: /etc/haproxy/haproxy.cfg
    marker_line: backend kube_api
    unmanaged_pattern: "{{ (__reset_haproxy_unmanaged_patterns | first).pattern }}"
    service: haproxy
    leftovers: [/run/haproxy-master.sock, /run/haproxy.pid, /run/haproxy.sock, /run/haproxy, /var/lib/haproxy/dev]
__reset_keepalived_packages:
  - name: keepalived
    marker_file: /etc/keepalived/keepalived.conf
    marker_line: "vrrp_instance kube_api {"
    unmanaged_pattern: "{{ (__reset_keepalived_unmanaged_patterns | first).pattern }}"
    service: keepalived
__reset_load_balancer_packages: "{{ (__reset_keepalived_packages if kube_api_vip else []) + __reset_haproxy_packages }}"

__reset_hosts: "{{ __reset_plan.hosts | default(ansible_play_hosts) }}"  # the reachable ones
# A reset of workers does not concern etcd.
__reset_members_to_query: >-
  {{ __reset_members | reject('in', ansible_play_hosts_all | reject('in', __reset_hosts) | list) | list
     if __reset_members | intersect(__reset_hosts) | length > 0 else [] }}
__reset_member_status: "{{ __reset_etcd.results | default([]) | map(attribute='members', default=[]) | flatten }}"
__reset_has_quorum: "{{ __reset_member_status | rejectattr('is_learner') | selectattr('leader') | rejectattr('error') | length > 0 }}"
# With --limit, a member that responds is not reset.
__reset_etcd_remains: "{{ __reset_members | difference(__reset_hosts) | length > 0 or __reset_member_status | length > 1 }}"
__reset_unlisted: >-
  {{ (__reset_etcd.results | default([]) | map(attribute='nodes', default=[]) | flatten
      + __reset_member_status | map(attribute='name') | select | list) | difference(__reset_node_names + __reset_members) | sort }}
