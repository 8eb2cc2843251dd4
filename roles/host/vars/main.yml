---
__host_keeps_runtime: "{{ quorum_host.rollout.keeps_runtime | default(false) or quorum_host.unmanaged_runtime | default(false) }}"
__host_runtime_settings: >-
  {{ [__container_runtime_client_settings] if quorum_host.unmanaged_runtime | default(false)
     else [] if __host_keeps_runtime else [__container_runtime_settings] }}
__host_files: "{{ [quorum_host.files] if quorum_host.files is defined and (host_is_node | bool or not quorum_host.is_node) else [] }}"
__host_probes: "{{ quorum_host.rollout.probes | default({}) }}"
__host_step:
  step: "{{ host_rollout }}"
  timeout: "{{ host_rollout_timeout }}"
__host_rollout: "{{ __host_probes | combine(__container_runtime_probes if 'node_name' in __host_probes else {}, __host_step) }}"
