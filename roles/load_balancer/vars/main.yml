---
__load_balancer_families:
  debian:
    socket: /run/haproxy/admin.sock
    script: /etc/keepalived/check-haproxy
    script_group: nogroup
    selinux_booleans: []
  # The SELinux policy labels this socket, runs scripts in this directory unconfined, and limits haproxy to web ports.
  redhat:
    socket: /run/haproxy.sock
    script: /usr/libexec/keepalived/check-haproxy
    script_group: nobody
    selinux_booleans: [haproxy_connect_any]
__load_balancer_family: "{{ __load_balancer_families[load_balancer_os_family] }}"
# This host's keepalived settings, if there is a virtual IP.
__load_balancer_vrrp_settings: "{{ quorum_plan.load_balancer.vip_hosts[inventory_hostname] | default({}) }}"
__load_balancer_ipv6_backends: "{{ load_balancer_backends | map(attribute='address') | select('search', ':') }}"
__load_balancer_wildcard_addresses: "{{ ['[::]'] if __load_balancer_ipv6_backends else ['*'] }}"
# Ansible resolves templates relative to the task's role, which may be the host role.
__load_balancer_templates: ../load_balancer/templates
__load_balancer_haproxy_files:
  - path: /etc/haproxy/haproxy.cfg
    content: "{{ lookup('ansible.builtin.template', __load_balancer_templates ~ '/haproxy.cfg.j2') }}"
    validate: [haproxy, -c, -f, "%s"]
__load_balancer_haproxy_services:
  - name: haproxy
    state: started
    enabled: true
    reload_on: [/etc/haproxy/haproxy.cfg]
__load_balancer_keepalived_files:
  - path: "{{ __load_balancer_family.script }}"
    content: "{{ lookup('ansible.builtin.template', __load_balancer_templates ~ '/check-haproxy.j2') }}"
    mode: "0755"
  - path: /etc/keepalived/keepalived.conf
    content: "{{ lookup('ansible.builtin.template', __load_balancer_templates ~ '/keepalived.conf.j2') }}"
__load_balancer_keepalived_services:
  - name: keepalived
    state: started
    enabled: true
    reload_on: [/etc/keepalived/keepalived.conf]
__load_balancer_files: >-
  {{ __load_balancer_haproxy_files + (__load_balancer_keepalived_files if load_balancer_vip else []) }}
__load_balancer_services: >-
  {{ __load_balancer_haproxy_services + (__load_balancer_keepalived_services if load_balancer_vip else []) }}
# Patterns for configuration sections that this collection never writes. A match means that someone else also uses the service.
__load_balancer_haproxy_unmanaged_patterns:
  - path: /etc/haproxy/haproxy.cfg
    pattern: (frontend|backend|listen)\s+(?!\s|kube_api(_clients)?$|local(host_api)?$)
__load_balancer_keepalived_unmanaged_patterns:
  - path: /etc/keepalived/keepalived.conf
    pattern: (virtual_server|vrrp_instance\s+(?!\s|kube_api\b))
# Without a virtual IP this role leaves keepalived alone, so its configuration does not matter.
__load_balancer_unmanaged_patterns: >-
  {{ __load_balancer_haproxy_unmanaged_patterns + (__load_balancer_keepalived_unmanaged_patterns if load_balancer_vip else []) }}
__load_balancer_settings:
  files: "{{ __load_balancer_files }}"
  # The playbooks rely on the preflight check E1052 instead, because unmanaged sections may also serve this cluster's API.
  unmanaged_patterns: "{{ [] if quorum_plan.hosts is defined else __load_balancer_unmanaged_patterns }}"
  selinux_booleans: "{{ __load_balancer_family.selinux_booleans }}"
  services: "{{ __load_balancer_services }}"
__load_balancer_by_service:
  haproxy:
    files: "{{ __load_balancer_haproxy_files }}"
    unmanaged_patterns: "{{ __load_balancer_haproxy_unmanaged_patterns }}"
  keepalived:
    files: "{{ __load_balancer_keepalived_files }}"
    unmanaged_patterns: "{{ __load_balancer_keepalived_unmanaged_patterns }}"
