---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
restore_can_keep_etcd: false
restore_ca_cert_hash: ""
restore_related_ca_hashes: "{{ quorum_plan.related_ca_hashes | default([]) }}"
restore_signer: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
# Control planes and etcd hosts that are unreachable or excluded by --limit.
restore_silent_hosts: []
restore_secrets: []
restore_members: []
restore_name: "{{ inventory_hostname }}"
restore_data_directory: /var/lib/etcd
restore_owner: root
restore_timeout: 600
