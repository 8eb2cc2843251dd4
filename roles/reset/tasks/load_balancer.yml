# Each service has its own task, so that unmanaged configuration in one does not prevent removing the other.
---
- name: Load balancer | Stop keepalived and remove its configuration
  quorum.kubernetes.host_config:
    absent: [/etc/keepalived/keepalived.conf, /etc/keepalived/check-haproxy, /usr/libexec/keepalived/check-haproxy]
    unmanaged_patterns: "{{ __reset_keepalived_unmanaged_patterns }}"
    services: [{name: keepalived, state: stopped, enabled: false}]
  when: kube_api_vip is truthy  # without a VIP, this collection does not manage keepalived

- name: Load balancer | Stop haproxy and remove its configuration
  quorum.kubernetes.host_config:
    absent:
      - /etc/haproxy/haproxy.cfg
      - /var/lib/quorum/host-checkpoint.json  # otherwise a new cluster on this host could roll back to this checkpoint
      - /var/lib/quorum/patch-progress.json
    unmanaged_patterns: "{{ __reset_haproxy_unmanaged_patterns }}"
    services: [{name: haproxy, state: stopped, enabled: false}]
