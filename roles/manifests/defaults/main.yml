---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
manifests_files: "{{ quorum_plan.manifests | default(quorum_settings.kube_manifests) }}"
manifests_overwrite: "{{ quorum_settings.kube_overwrite_manual_changes }}"
manifests_timeout: 180
