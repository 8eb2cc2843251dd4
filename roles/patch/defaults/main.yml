---
# quorum_host comes from the preflight role, which plans the run (see the cluster_plan module).
patch_pins: >-
  {{ kube_packages_more | selectattr('version', 'defined') | items2dict(key_name='name', value_name='version')
     if kube_packages_more is defined else {} }}
patch_containerd_timeout: "{{ host_rollout_timeout | default(60) }}"
patch_gate_timeout: 300
