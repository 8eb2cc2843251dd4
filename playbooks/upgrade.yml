---
# Upgrade a running cluster to a later patch or minor version: set kube_version, review the plan, then run it.
#   ansible-playbook quorum.kubernetes.upgrade --tags plan
#   ansible-playbook quorum.kubernetes.upgrade --tags download  # optional, before the maintenance window
#   ansible-playbook quorum.kubernetes.upgrade
# Several minor versions need -e kube_confirm_upgrade=CLUSTER_NAME.
# To try a minor version first, add -e kube_upgrade_trial=true. Then roll back with the old kube_version, or commit with
# -e kube_confirm_upgrade=CLUSTER_NAME.
# If it is interrupted, run it again. It resumes where it stopped.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_overwrite_manual_changes, kube_confirm_upgrade]
    __upgrade_round: 0
  tags: [plan, download]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: upgrade
    __upgrade_round: 0
  tags: [plan, download]

- name: Plan the upgrade
  ansible.builtin.import_playbook: steps/upgrade_plan.yml
  tags: [plan, download]

- name: Prepare the upgrade, or start or end a trial
  ansible.builtin.import_playbook: steps/upgrade_prepare.yml

# Ansible parses every play in advance, so only a confirmed run imports the further rounds of a route.
- name: Upgrade the hosts
  ansible.builtin.import_playbook: >-
    steps/{{ 'upgrade_route' if kube_confirm_upgrade is defined and ansible_run_tags | list != ['download'] else 'upgrade_hosts' }}.yml

- name: Re-enable API servers in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Verify the cluster, and upgrade add-ons
  ansible.builtin.import_playbook: steps/upgrade_finalize.yml
  vars:
    __purpose: upgrade
  when: quorum_plan.upgrade.action not in ['trial', 'rollback']

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
  tags: [plan, download]
