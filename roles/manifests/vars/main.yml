---
__manifests_files: "{{ quorum_plan.manifests | default(kube_manifests) }}"
