---
__check_version: "{{ quorum_plan.versions.kubernetes | default(kube_version) | default('', true) | trim }}"
__check_cluster: "{{ kube_cluster_name if kube_cluster_name is defined and kube_cluster_name is string else '' }}"
# Only the first control plane in the play runs the cluster-wide queries. The other hosts get its address, and skip the
# queries while it is ready. That control plane itself gets "", because its ansible_host may differ from its node IP.
__check_delegate: >-
  {{ '' if __check_first_control_plane in ['', inventory_hostname] else hostvars[__check_first_control_plane].ansible_host | default('') }}
__check_first_control_plane: "{{ check_control_planes | select('in', ansible_play_hosts) | first | default('') }}"
