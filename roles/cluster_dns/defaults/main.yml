---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
cluster_dns_corefile: "{{ quorum_plan.dns.corefile | default('') }}"
cluster_dns_replicas: "{{ quorum_plan.dns.replicas | default(0) }}"
cluster_dns_resources: "{{ quorum_plan.dns.resources | default({}) }}"
cluster_dns_canary: "{{ kube_network_plugin != 'none' or __quorum_cni != '' }}"
cluster_dns_timeout: 300
