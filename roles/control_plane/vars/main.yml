---
# The components to reconfigure on this host, or all of them if there is no plan. A new apiserver.crt needs no restart.
__control_plane_changes: "{{ quorum_plan.changes[inventory_hostname] | default(['all']) }}"
__control_plane_files: >-
  {{ quorum_plan.files | default([]) + query('quorum.kubernetes.control_plane_files', *kube_control_plane_files) }}
# The other control planes. The node IP of an unreachable one may be unknown.
__control_plane_others: >-
  {{ quorum_plan.hosts | default({}) | dict2items | rejectattr('key', 'equalto', inventory_hostname)
     | selectattr('value.roles', 'contains', 'control_plane') | selectattr('value.state', 'in', ['complete', 'unknown']) }}
__control_plane_other_addresses: >-
  {{ __control_plane_others | map(attribute='value.node_ip') | select | list
     + __control_plane_others | rejectattr('value.node_ip') | map(attribute='key') | list }}
# Whether the change repairs a control plane whose API server is down. In that case its etcd member may be down too.
__control_plane_is_repair: "{{ __control_plane_may_repair | default(false) and not __control_plane_api_server.ready | default(true) }}"

__control_plane_replaces_member: >-
  {{ control_plane_forget_member | bool and control_plane_etcd_endpoints | length == 0 and not ansible_check_mode }}
__control_plane_url_host: "{{ '[' ~ control_plane_node_ip ~ ']' if ':' in control_plane_node_ip else control_plane_node_ip }}"
# A member that never started has no name, so it is identified by its peer URL.
__control_plane_peer_url: "https://{{ __control_plane_url_host }}:2380"
# Whether this host was removed from etcd although its kubeadm files are complete. The members must agree on that.
__control_plane_removed_from_etcd: >-
  {{ (__control_plane_member_removal | default({})).changed | default(false)
  or __control_plane_members.agreement | default(false) and __control_plane_members.members | length > 0
  and control_plane_node_name not in __control_plane_members.members | map(attribute='name')
  and __control_plane_peer_url not in __control_plane_members.members | map(attribute='peer_urls') | sum(start=[]) }}
# In a new cluster, workers join together with the control planes. They never get the certificate key.
__control_plane_join_options: >-
  {{ __control_plane_join_options_by_type['worker' if quorum_host.action | default('') == 'join_worker' else 'control_plane'] }}
__control_plane_join_options_by_type:
  worker:
    certificate_key: ""
    after: []
    ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
    timeout: "{{ worker_timeout | default(control_plane_timeout) }}"
  control_plane:
    certificate_key: "{{ control_plane_join_key.certificate_key | default('') }}"
    ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
    timeout: "{{ control_plane_timeout }}"
    after: >-
      {{ [quorum_plan.hosts[quorum_plan.first_control_plane].node_ip] + __control_plane_join_earlier
         if __control_plane_join_earlier else [] }}
# The IPs of the control planes that join before this one. They join in play order: with few forks, a host could otherwise
# wait forever for one that Ansible has not started yet.
__control_plane_join_earlier: >-
  {{ ansible_play_batch[:ansible_play_batch.index(inventory_hostname)] | map('extract', quorum_plan.hosts)
     | selectattr('action', 'equalto', 'join_control_plane') | map(attribute='node_ip') | list
     if quorum_plan.hosts is defined else [] }}

# control_plane_documents may hold only the cluster-wide documents, for tasks_from=change.
__control_plane_kinds: "{{ control_plane_documents | map(attribute='kind', default='') }}"
__control_plane_init_documents: >-
  {{ control_plane_documents if 'InitConfiguration' in __control_plane_kinds
     else __control_plane_settings | quorum.kubernetes.kubeadm_documents(kind='init') }}
__control_plane_join_documents: >-
  {{ control_plane_documents if 'JoinConfiguration' in __control_plane_kinds
     else __control_plane_settings | quorum.kubernetes.kubeadm_documents(kind='join') }}
# The input of the kubeadm_documents filter. Needed for a manual join, and when the role runs without a plan.
__control_plane_settings:
  version: "{{ __quorum_version }}"
  cluster_name: "{{ kube_cluster_name }}"
  endpoint: "{{ control_plane_endpoint }}"
  pod_subnet: "{{ kube_pod_subnet }}"
  service_subnet: "{{ kube_service_subnet }}"
  node_cidr_mask: "{{ kube_node_cidr_mask }}"
  node_cidr_mask_ipv6: "{{ kube_node_cidr_mask_ipv6 }}"
  dns_domain: "{{ kube_dns_domain }}"
  image_repository: "{{ kube_image_repository }}"
  api_port: "{{ kube_api_port }}"
  api_server_sans: "{{ control_plane_sans }}"
  apiserver_extra_args: "{{ kube_apiserver_extra_args }}"
  controller_manager_extra_args: "{{ kube_controller_manager_extra_args }}"
  scheduler_extra_args: "{{ kube_scheduler_extra_args }}"
  leader_election: "{{ kube_leader_election }}"
  kubelet_extra_args: "{{ kube_kubelet_extra_args }}"
  kubelet_config: "{{ kube_kubelet_config }}"
  proxy_mode: "{{ kube_proxy_mode }}"
  proxy_config: "{{ kube_proxy_config }}"
  cluster_configuration: "{{ kube_cluster_configuration }}"
  external_etcd: "{{ {'endpoints': control_plane_etcd_endpoints} if control_plane_etcd_endpoints else none }}"
  timeouts: "{{ kube_timeouts }}"
  node:
    name: "{{ control_plane_node_name }}"
    ip: "{{ control_plane_node_ip }}"
    ips: "{{ control_plane_node_ips }}"
    cri_socket: "{{ quorum_runtime.socket }}"
    control_plane: true
    taints: "{{ [] if control_plane_schedulable | bool else none }}"

# The JoinConfiguration for a manual join. It includes what the kubeadm_join module would otherwise add on the host.
__control_plane_manual_join: >-
  {{ __control_plane_settings | combine({'node': __control_plane_settings.node
       | combine({'control_plane': control_plane_join_as == 'control_plane'})})
     | quorum.kubernetes.kubeadm_documents(kind='join') | first
     | combine(__control_plane_manual_join_fields, __control_plane_manual_join_key, recursive=true) }}
__control_plane_manual_join_fields:
  nodeRegistration:
    ignorePreflightErrors: "{{ kube_ignore_preflight_errors }}"
  discovery:
    bootstrapToken:
      token: "{{ control_plane_join_token.token | default('') }}"
      apiServerEndpoint: "{{ control_plane_endpoint }}"
      caCertHashes: ["{{ control_plane_join_token.ca_cert_hash | default('') }}"]
__control_plane_manual_join_key: >-
  {{ {'controlPlane': {'certificateKey': control_plane_join_key.certificate_key | default('')}}
     if control_plane_join_as == 'control_plane' else {} }}
