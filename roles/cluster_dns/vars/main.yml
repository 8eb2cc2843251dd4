---
__cluster_dns_budget: "{{ quorum_plan.dns.budget | default(kube_dns_disruption_budget) }}"
