# Two tasks, because either service may also have unmanaged configuration.
---
- name: Load balancer | Stop keepalived and remove its configuration
  quorum.kubernetes.host_config:
    absent: "{{ __reset_keepalived_files }}"
    theirs: "{{ __reset_keepalived_theirs }}"
    services: "{{ __reset_keepalived_services }}"
  when: reset_vip | length > 0  # without a VIP, this collection does not manage keepalived

- name: Load balancer | Stop haproxy and remove its configuration
  quorum.kubernetes.host_config:
    absent: "{{ __reset_haproxy_files }}"
    theirs: "{{ __reset_haproxy_theirs }}"
    services: "{{ __reset_haproxy_services }}"
