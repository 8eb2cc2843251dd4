---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
defrag_force: false
defrag_stacked: "{{ not quorum_plan.etcd.external | default(false) }}"
defrag_quota_bytes: "{{ quorum_plan.etcd.quota_bytes | default(0) }}"
defrag_load_balancers: "{{ quorum_plan.load_balancer.drained_on | default([]) }}"
defrag_disconnect_mib: 100
defrag_timeout: 300
