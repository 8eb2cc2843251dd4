---
# upgrade_speaker is the control plane to which API calls are delegated.
__upgrade_step: "{{ hostvars[upgrade_speaker].__upgrade_plan.hosts[inventory_hostname] }}"
# kube_drain_policy only applies if a drain timed out. Any other error stops the run.
__upgrade_drain_timed_out: "{{ ansible_failed_result.code | default('') == 'E2502' }}"
# Hosts that failed are no longer in ansible_play_hosts.
__upgrade_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
# The inventory may disable an add-on before cluster.yml has stored that in the cluster.
__upgrade_disabled_addons: >-
  {{ (['dns'] if quorum_plan.configuration[0].dns.disabled | default(false) is true else [])
     + (['proxy'] if quorum_plan.configuration[0].proxy.disabled | default(false) is true else []) }}
__upgrade_ignored: >-
  {{ kube_ignore_preflight_errors.split(',') | select if kube_ignore_preflight_errors is string
     else kube_ignore_preflight_errors or [] }}
__upgrade_action: "{{ quorum_plan.upgrade.action | default('upgrade') }}"
__upgrade_is_control_plane: "{{ __upgrade_step.kind == 'control_plane' }}"
__upgrade_kubelet_problem: >-
  kubelet {{ __quorum_version }} did not become healthy on {{ inventory_hostname }}:
  {{ __upgrade_kubelet.msg | regex_replace('^E[0-9]+ |[.]? (Cause|Fix): .*', '') }}.
  Its log says: {{ __upgrade_kubelet_log.log | default('nothing', true) }}
# A lost host has ended the run, and this node is the lost one or is half upgraded.
__upgrade_is_interrupted: >-
  {{ __upgrade_kubeadm | default({}) | length > 0
     and ansible_failed_result.code | default('') in (['E2981', 'E2124'] if __upgrade_kubeadm.changed | default(false) else ['E2981']) }}
# The cordon makes the next run repeat a failed hook or rollback, and start with this node.
__upgrade_may_uncordon: >-
  {{ __hooks_failure is not defined and __upgrade_rollback_failure is not defined and not __upgrade_is_interrupted }}
# Empty unless this is a step of an upgrade across several minor versions.
__upgrade_route: "{{ __preflight_plan.route | default({}) }}"
__upgrade_obstacles: >-
  {{ __upgrade_route.obstacles | default([])
     + __upgrade_route.sources | default({}) | map('extract', hostvars, ['__upgrade_sources', 'obstacles']) | flatten | unique }}
__upgrade_lines: >-
  {{ ['step ' ~ (__upgrade_route.round + 1) ~ ': Kubernetes ' ~ __quorum_version] if __upgrade_route.round | default(0)
     else __upgrade_route.lines | default([]) + __upgrade_plan.lines + __upgrade_swap_lines + __upgrade_obstacles }}
__upgrade_swaps: >-
  {{ quorum_plan.hosts | default({}) | dict2items | selectattr('value.adopts_runtime') | map(attribute='key')
     | select('in', __upgrade_plan.hosts | dict2items | rejectattr('value.kind', 'eq', 'done') | map(attribute='key') | list) | list }}
# A route's table already shows them.
__upgrade_swap_lines: >-
  {{ [__upgrade_swaps | join(', ') ~ ': the unmanaged containerd is replaced, which stops the pods there']
     if not __upgrade_route and __upgrade_swaps | length > 0 else [] }}
# A mirror may lack the patch release that etcd requires first.
__upgrade_has_intermediate: >-
  {{ quorum_plan.etcd_upgrade.intermediate_hosts | map('extract', hostvars)
     | selectattr('__upgrade_etcd_pull.unavailable', 'defined') | length == 0 }}
__upgrade_etcd_intermediate: false
# Each reachable node's name by host, control planes first.
__upgrade_nodes: "{{ dict(__upgrade_hosts | zip(__upgrade_hosts | map('extract', quorum_plan.hosts, 'node_name'))) }}"
__upgrade_hosts: >-
  {{ (quorum_plan.restart_order + quorum_plan.hosts | dict2items | selectattr('value.roles', 'contains', 'worker')
      | rejectattr('value.state', 'eq', 'unknown') | map(attribute='key')) | unique(case_sensitive=true) }}
__upgrade_keeps_kubelet: "{{ __upgrade_step.keeps_kubelet | default(false) }}"
# A route that ends early may have installed the kubeadm of its next step. That step has not begun (E0507).
__upgrade_may_downgrade: >-
  {{ __upgrade_action == 'downgrade'
     or (quorum_host.kubeadm_version | default('', true) | split('.'))[:2] > __quorum_version.split('.')[:2] }}
__upgrade_disturbs_pods: >-
  {{ __upgrade_step.drain or 'quorum_restart_disturbs_pods' in quorum_host.groups | default([])
     or (quorum_host.adopts_runtime | default(false) and not __upgrade_keeps_kubelet) }}
__upgrade_pulls_alone: "{{ __upgrade_is_control_plane and upgrade_local_etcd | bool and inventory_hostname != ansible_play_hosts_all[0] }}"
# Check mode has not pulled the images.
__upgrade_validates_flags: >-
  {{ inventory_hostname == ansible_play_hosts_all[0] and not ansible_check_mode
     and __quorum_version not in quorum_plan.hosts | default({}) | dict2items | map(attribute='value.kubeadm_version') }}
