---
- name: Absent | Stop load balancer services that are no longer needed
  quorum.kubernetes.host_config:
    absent: "{{ __load_balancer_programs[item].files | map(attribute='path') }}"
    theirs: "{{ __load_balancer_programs[item].theirs }}"
    services: [{name: "{{ item }}", state: stopped, enabled: false}]
  loop: "{{ load_balancer_unneeded }}"
