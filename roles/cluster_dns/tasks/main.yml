---
- name: Configure CoreDNS
  quorum.kubernetes.cluster_dns:
    corefile: "{{ cluster_dns_corefile }}"
    replicas: "{{ cluster_dns_replicas }}"
    resources: "{{ cluster_dns_resources }}"
    budget: "{{ __cluster_dns_budget }}"
    domain: "{{ kube_dns_domain }}"
    overwrite: "{{ kube_overwrite_manual_changes }}"
    canary: "{{ cluster_dns_canary }}"
    timeout: "{{ cluster_dns_timeout }}"
