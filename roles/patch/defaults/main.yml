---
# quorum_host comes from the preflight role, which plans the run (see the cluster_plan module).
patch_reboot: "{{ quorum_settings.kube_reboot }}"
patch_reboot_timeout: "{{ quorum_settings.kube_reboot_timeout }}"
patch_containerd_version: >-
  {{ kube_packages_containerd_version if kube_packages_containerd_version is defined and kube_packages_containerd_version
     else quorum_host.containerd_version | default('') or kube_containerd_version }}
patch_pins: >-
  {{ kube_packages_more | selectattr('version', 'defined') | items2dict(key_name='name', value_name='version')
     if kube_packages_more is defined else {} }}
patch_containerd_timeout: "{{ host_rollout_timeout | default(60) }}"
patch_drain_timeout: "{{ kube_drain_timeout }}"
patch_empty_dir: "{{ kube_drain_empty_dir }}"
patch_unmanaged: "{{ kube_drain_unmanaged }}"
patch_allow_downtime: "{{ quorum_settings.kube_allow_workload_downtime }}"
patch_gate_timeout: 300
