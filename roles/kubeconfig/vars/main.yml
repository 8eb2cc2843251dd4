---
__kubeconfig_state: "{{ 'absent' if kube_user_revoke | bool else 'present' if kube_user_role else 'listed' }}"
__kubeconfig_file: "{{ kubeconfig_user_directory }}/{{ kube_user or '' }}@{{ kube_cluster_name }}.kubeconfig"
# After these errors the next control plane is tried: kubectl failed, or the host has not joined.
__kubeconfig_host_errors: [E2011, E2012, E2650]
__kubeconfig_result: "{{ __kubeconfig_attempt.results | reject('skipped') | last }}"
__kubeconfig_lines: >-
  {{ (__kubeconfig_result.report or ['No personal kubeconfig found. To issue one, pass -e kube_user=NAME -e kube_user_role=view'])
     + (['kubeconfig: ' ~ __kubeconfig_file] if __kubeconfig_state == 'present' else []) }}
