---
__hooks_paths: "{{ [kube_hooks[hooks_point] | default([], true)] | flatten }}"
# kubeadm_info reports this file, so that the next run repeats hooks that failed or were interrupted.
__hooks_pending: /var/lib/quorum-after-join.pending
