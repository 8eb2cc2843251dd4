---
# Upgrade a running cluster to the next patch or minor version: set kube_version, review the plan, then run it.
#   ansible-playbook quorum.kubernetes.upgrade --tags plan
#   ansible-playbook quorum.kubernetes.upgrade
# To try a minor version first, add -e kube_upgrade_trial=true. Then roll back with the old kube_version, or commit with
# -e kube_confirm_upgrade=CLUSTER_NAME.
# If it is interrupted, run it again. It resumes where it stopped.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_overwrite_manual_changes, kube_confirm_upgrade]
  tags: [plan]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: upgrade
  tags: [plan]

- name: Plan the upgrade
  hosts: quorum_first
  gather_facts: false
  become: true
  tags: [plan]
  tasks:
    - name: Show the upgrade plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: plan
      vars:
        upgrade_hosts: "{{ dict(__nodes | zip(__nodes | map('extract', quorum_plan.hosts, 'node_name'))) }}"
        __nodes: >-
          {{ (groups['kube_control_plane'] + groups['kube_node'] | default([]) | select('in', groups['quorum_planned']) | list)
             | unique }}
      when: quorum_plan.upgrade.action != 'rollback'  # which must work without the API

    - name: Show the plan of a trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_plan

# A trial and its rollback leave these groups empty, and so skip the plays of the full upgrade.
- name: Group the hosts to upgrade
  hosts: "{{ '~^(kube_control_plane|kube_node)$,&quorum_planned' if 'quorum_planned' in groups else [] }}"
  gather_facts: false
  tags: [plan]
  tasks:
    - name: Group the hosts by pending upgrade step
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: group
      when: &is_full_upgrade quorum_plan.upgrade.action not in ['trial', 'rollback']

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Start, roll back or commit a trial
  ansible.builtin.import_playbook: steps/trial.yml
  vars: &planned
    __upgrade: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan.upgrade | default({}) }}"

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml
  when: *is_full_upgrade

# Download in advance, so that no host waits for downloads while it is out of service. Control planes download one at a time,
# because unpacking competes with etcd for disk I/O. Then all workers download in parallel.
- name: Download packages and images
  hosts: "{{ __control_planes + groups['quorum_upgrade_worker'] | default([]) + groups['quorum_upgrade_kubeadm'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ [1] * __control_planes | length + ['100%'] }}"
  vars:
    __control_planes: "{{ groups['quorum_upgrade_control_plane'] | default([]) }}"
  tasks:
    - name: Download the packages and images of the new version
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: fetch

- name: Take an etcd snapshot
  hosts: "{{ groups['quorum_first'] | default([]) if groups['quorum_upgrade_control_plane'] | default([]) else [] }}"
  gather_facts: false
  become: true
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

- name: Upgrade stacked etcd
  ansible.builtin.import_playbook: steps/stacked_etcd.yml

# One at a time: the API server and the etcd member restart, and the other control planes must stay healthy.
- name: Upgrade the control planes
  hosts: "{{ groups['kube_control_plane'] | default([]) | select('in', groups['quorum_upgrade_control_plane'] | default([])) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Upgrade this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: control_plane

- name: Finish the committed trial
  hosts: "{{ groups['kube_control_plane'] if __upgrade.action | default('') == 'commit' else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *planned
  tasks:
    - name: Remove the record of the trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_finish

# Workers are upgraded in batches, so that the pods of drained workers fit on the others. Those still cordoned go first.
- name: Upgrade the workers
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __workers: "{{ groups['kube_node'] | default([]) | select('in', groups['quorum_upgrade_worker'] | default([])) }}"
    __resumed: "{{ __workers | select('in', groups['quorum_upgrade_resumed'] | default([])) }}"
    __batches: >-
      {{ (__resumed + __workers) | unique(case_sensitive=true) | quorum.kubernetes.worker_batches(__plan, __resumed | length) }}
  roles:
    - role: quorum.kubernetes.upgrade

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
