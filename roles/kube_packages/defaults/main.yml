---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
kube_packages_node: "{{ quorum_host.sets_up_node | default(true) }}"
kube_packages_required: "{{ quorum_host.packages | default([]) }}"
# Additional packages to install.
kube_packages_more: []
kube_packages_allow_downgrade: "{{ quorum_host.allow_downgrade | default(false) }}"
# Additional packages to remove in a reset.
kube_packages_unwanted: []
# If set, only these node packages are installed. With kube_packages_fetch, the others are downloaded.
kube_packages_only: []
kube_packages_fetch: false
kube_packages_os: "{{ quorum_host.os | default({}) }}"
kube_packages_lock_timeout: "{{ 900 if quorum_host.state | default('') == 'none' else 300 }}"
kube_packages_version: "{{ __quorum_version }}"
kube_packages_containerd_version: "{{ quorum_host.containerd_version | default('') or kube_containerd_version }}"
