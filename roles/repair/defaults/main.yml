---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
repair_control_plane: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
# The kubeadm configuration documents.
repair_documents: "{{ quorum_plan.configuration | default([]) }}"
repair_unmanaged_network: "{{ quorum_plan.repair.unmanaged_network | default(false) }}"
# Whether a node joins in this run.
repair_joins: "{{ quorum_plan.repair.joins | default(false) }}"
