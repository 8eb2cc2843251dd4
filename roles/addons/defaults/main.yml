---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
# Whether control planes also announce LoadBalancer IPs. By default they do if they run workloads.
addons_control_planes_answer: "{{ quorum_plan.control_planes_take_pods | default(false) }}"
# The nodes for which metrics-server must report metrics.
addons_measured_nodes: "{{ quorum_plan.nodes | default([]) | map(attribute='name') | list }}"
addons_wait: "{{ kube_network_plugin != 'none' or __quorum_cni != '' }}"
addons_timeout: 600
# The IP addresses allowed in each kubelet's serving certificate, by node name.
addons_kubelets: "{{ quorum_plan.kubelets | default({}) }}"
