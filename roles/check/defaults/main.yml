---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
check_version: "{{ quorum_plan.versions.kubernetes | default(kube_version) | default('', true) | trim }}"
check_service: "{{ quorum_settings.kube_check_service }}"
check_backup_directory: "{{ kube_backup_directory }}"
check_cluster: "{{ kube_cluster_name if kube_cluster_name is defined and kube_cluster_name is string else '' }}"
check_control_planes: []
# The conditions to ignore.
check_accept: "{{ quorum_settings.kube_check_accept }}"
check_strict: "{{ quorum_settings.kube_check_strict }}"
check_timeout: "{{ quorum_settings.kube_check_timeout }}"
check_json: "{{ quorum_settings.kube_check_json }}"
# The path of the HTML report.
check_page: "{{ quorum_settings.kube_check_page }}"
check_metrics: "{{ quorum_settings.kube_check_metrics }}"
check_support_bundle: "{{ quorum_settings.kube_support_bundle }}"
