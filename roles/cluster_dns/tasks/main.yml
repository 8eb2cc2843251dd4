---
- name: Configure CoreDNS
  quorum.kubernetes.cluster_dns:
    corefile: "{{ cluster_dns_corefile }}"
    replicas: "{{ cluster_dns_replicas }}"
    resources: "{{ cluster_dns_resources }}"
    budget: "{{ cluster_dns_budget }}"
    domain: "{{ cluster_dns_service_domain }}"
    overwrite: "{{ cluster_dns_overwrite }}"
    canary: "{{ cluster_dns_canary }}"
    timeout: "{{ cluster_dns_timeout }}"
