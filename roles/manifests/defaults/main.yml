---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
manifests_files: "{{ quorum_plan.manifests | default(kube_manifests) }}"
manifests_overwrite: "{{ kube_overwrite_manual_changes }}"
manifests_timeout: 180
