---
- name: Firewall | Update the rules for cluster traffic
  quorum.kubernetes.host_firewall:
    state: "{{ __host_firewall_state | default('present') }}"
    ports: "{{ quorum_host.firewall.ports | default([]) }}"
    sources: "{{ quorum_plan.firewall_sources }}"
    pod_cidrs: "{{ quorum_host.firewall.pod_cidrs | default([]) }}"
    interfaces: "{{ quorum_host.firewall.interfaces | default([]) }}"
    tunnel: "{{ quorum_host.firewall.tunnel | default(omit) }}"
