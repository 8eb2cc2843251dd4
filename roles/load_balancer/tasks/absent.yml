---
- name: Remove | Stop load balancer services that are no longer needed
  quorum.kubernetes.host_config:
    absent: "{{ __load_balancer_by_service[item].files | map(attribute='path') }}"
    unmanaged_patterns: "{{ __load_balancer_by_service[item].unmanaged_patterns }}"
    services: [{name: "{{ item }}", state: stopped, enabled: false}]
  loop: "{{ load_balancer_unneeded }}"
