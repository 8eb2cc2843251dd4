---
__rotate_stage: "{{ __rotate_next.plan.stage }}"
__rotate_names: "{{ __rotate_next.plan.names }}"
__rotate_restarts: "{{ __rotate_next.plan.restarts[inventory_hostname] }}"
__rotate_dropped: "{{ 'new' if __rotate_next.plan.abandoned else 'old' }}"

__rotate_etcd_peers: "{{ quorum_plan.etcd.members | map(attribute='client_url') }}"
__rotate_etcd_member: "{{ (quorum_plan.etcd.members | selectattr('host', 'equalto', inventory_hostname) | first).name }}"

__rotate_outside:
  ca: "Replace all copies of the admin kubeconfig with {{ __quorum_kubeconfig_path }}, and reissue personal ones with kubeconfig.yml."
  service-account-key: Replace the tokens from 'kubectl create token' that are in use outside the cluster.
__rotate_has_foreign_balancer: "{{ quorum_plan.endpoint_kind == 'user' and not quorum_plan.load_balancer.hosts }}"
__rotate_load_balancer: >-
  If the load balancer of {{ quorum_plan.endpoint }} verifies the API servers, give it /etc/kubernetes/pki/ca.crt from a
  control plane node, and reload it. Static pods that mount this file were restarted.
__rotate_pause_lines: >-
  {{ ['The rotation is paused, and the cluster accepts both the old and the new keys.']
     + __rotate_dependent_lines
     + __rotate_names | select('in', __rotate_outside) | map('extract', __rotate_outside) | list
     + ([__rotate_load_balancer] if 'ca' in __rotate_names and __rotate_has_foreign_balancer else [])
     + ['To restart the pods, run rotate.yml -e kube_rotate_restart_workloads=true',
        'To refuse the ' ~ __rotate_dropped ~ ' keys and finish, run rotate.yml -e kube_confirm_rotate=' ~ kube_cluster_name] }}
__rotate_dependent_lines: >-
  {{ ['These may depend on the ' ~ __rotate_dropped ~ ' keys:'] + __rotate_cluster.summary | map('regex_replace', '^', '  ') | list
     if __rotate_cluster.dependents else [] }}
