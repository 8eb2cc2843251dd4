---
# Upgrade a running cluster to a later patch or minor version: set kube_version, review the plan, then run it.
#   ansible-playbook quorum.kubernetes.upgrade --tags plan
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
  tags: [plan]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: upgrade
    __upgrade_round: 0
  tags: [plan]

- name: Try the downloads of all steps
  hosts: "{{ __route.sources | default({}) | list }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [plan]
  vars: &route
    __route: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].__preflight_plan.route | default({}) }}"
  tasks:
    - name: Try the packages and images
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_sources

- name: Plan the upgrade
  ansible.builtin.import_playbook: steps/upgrade_plan.yml
  tags: [plan]

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Start, roll back or commit a trial
  ansible.builtin.import_playbook: steps/trial.yml
  vars:
    __upgrade: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan.upgrade | default({}) }}"

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml
  when: &is_full_upgrade quorum_plan.upgrade.action not in ['trial', 'rollback']

- name: Verify the control planes of an interrupted run
  hosts: "{{ __plan.upgrade.interrupted if __is_full_upgrade else [] }}"
  gather_facts: false
  become: true
  serial: 1
  vars: &plan
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __is_full_upgrade: "{{ __plan.upgrade.action | default('trial') not in ['trial', 'rollback'] }}"
  tasks:
    - name: Verify this control plane, or roll it back
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: recover

- name: Store the settings that were corrected after a failure
  hosts: "{{ groups['quorum_planned'] if __is_full_upgrade and __plan.corrections.documents else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *plan
  tasks:
    - name: Update kubeadm's ConfigMaps
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: corrections
      run_once: true

# Ansible parses every play in advance, so only a confirmed run imports the further rounds of a route.
- name: Upgrade the hosts
  ansible.builtin.import_playbook: "steps/{{ 'upgrade_route' if kube_confirm_upgrade is defined else 'upgrade_hosts' }}.yml"

- name: Re-enable API servers in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Schedule etcd snapshots
  ansible.builtin.import_playbook: steps/snapshots.yml
  when: *is_full_upgrade

- name: Configure cluster DNS
  ansible.builtin.import_playbook: steps/dns.yml
  when: *is_full_upgrade
  vars:
    __has_cluster: true

- name: Finalize the cluster
  ansible.builtin.import_playbook: steps/handover.yml
  when: *is_full_upgrade
  vars:
    # Each node has passed its own health check. Only the last ones can have failed since without missing a heartbeat.
    __last_changed: >-
      {{ (__upgrade_plan.batches | default([]))[-1:] | flatten | map('extract', quorum_plan.hosts, 'node_name') }}

- name: Report that the route ends early
  hosts: "{{ groups['quorum_first'][:1] if __route and (__route.pause or __route.next_round > 0) and not ansible_check_mode else [] }}"
  gather_facts: false
  vars: *route
  tasks:
    - name: Say what the next step needs
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_pause

- name: Upgrade the add-ons
  ansible.builtin.import_playbook: steps/addons.yml
  when: *is_full_upgrade
  vars:
    __has_cluster: true

# The previous run may have stopped because the workloads of its last node did not recover.
- name: Check the workloads of earlier drains
  hosts: "{{ [] if groups['quorum_upgrade_worker'] | default([]) else groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Wait for the workloads
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: workloads
      when: *is_full_upgrade

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml
  tags: [plan]

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
  tags: [plan]
