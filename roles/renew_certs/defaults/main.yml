---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
renew_certs_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
renew_certs_load_balancers: "{{ quorum_plan.load_balancer.drained_on | default([]) }}"
renew_certs_local_etcd: "{{ not quorum_plan.etcd.external | default(false) }}"
# kubeadm configuration documents with the lifetime and key algorithm.
renew_certs_documents: "{{ [__renew_certs_configuration] if quorum_plan.renewal is defined else [] }}"
renew_certs_timeout: 300
