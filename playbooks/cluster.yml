---
# Build a cluster, apply changed settings, add nodes. It can be run again at any time and only does what is missing.
#   ansible-playbook quorum.kubernetes.cluster --tags inventory     only validates the inventory
# During an unfinished upgrade or key rotation it only repairs hosts (plugin_utils/_plan/state.py).

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_confirm_endpoint, kube_confirm_rejoin, kube_overwrite_manual_changes, kube_rebuild_hosts]
  tags: [inventory]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml

- name: Prepare the hosts and external etcd
  ansible.builtin.import_playbook: steps/cluster_prepare.yml

- name: Reconfigure existing nodes
  ansible.builtin.import_playbook: steps/cluster_reconfigure.yml

- name: Initialize the cluster and join new nodes
  ansible.builtin.import_playbook: steps/cluster_join.yml

- name: Configure certificate renewal, your manifests and DNS
  ansible.builtin.import_playbook: steps/cluster_configure.yml

- name: Verify the cluster, and install add-ons
  ansible.builtin.import_playbook: steps/cluster_finalize.yml

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
  when: __required_group is not defined  # adopt.yml and restore.yml continue
