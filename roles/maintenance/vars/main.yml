---
__maintenance_hosts: "{{ ([kube_maintenance_hosts or ''] | flatten | join(',')).split(',') | map('trim') | select | unique }}"
__maintenance_unknown: "{{ __maintenance_hosts | reject('in', maintenance_nodes) }}"
__maintenance_chosen_control_planes: "{{ __maintenance_hosts | select('in', maintenance_control_planes) }}"
__maintenance_is_control_plane: "{{ inventory_hostname in maintenance_control_planes }}"
__maintenance_is_off: "{{ inventory_hostname in ([kube_confirm_powered_off or ''] | flatten | join(',')).split(',') | map('trim') }}"
__maintenance_example: "{{ maintenance_nodes | last | default('w1') }}"
__maintenance_has_peers: "{{ quorum_host.rollout.probes.load_balancer_peers | default([]) | length > 0 }}"
