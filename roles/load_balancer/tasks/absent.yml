---
- name: Remove | Stop load balancer services that are no longer needed
  quorum.kubernetes.host_config:
    absent: "{{ __load_balancer_by_service[__load_balancer_service].files | map(attribute='path') }}"
    unmanaged_patterns: "{{ __load_balancer_by_service[__load_balancer_service].unmanaged_patterns }}"
    services: [{name: "{{ __load_balancer_service }}", state: stopped, enabled: false}]
  loop: "{{ load_balancer_unneeded }}"
  loop_control: {loop_var: __load_balancer_service}
