---
- name: Firewall | Update the rules for cluster traffic
  quorum.kubernetes.host_firewall:
    state: "{{ __host_firewall_state | default('present') }}"
    ports: "{{ quorum_host.firewall.ports }}"
    sources: "{{ quorum_plan.firewall_sources }}"
    pod_cidrs: "{{ quorum_host.firewall.pod_cidrs }}"
    interfaces: "{{ quorum_host.firewall.interfaces }}"
