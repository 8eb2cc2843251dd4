---
# Restore a cluster from a backup: roll back a running cluster, or rebuild it after all control planes or all etcd hosts are
# lost. Every host verifies the whole backup before anything changes. Workers keep running.
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_backup=FILE -e kube_confirm_restore=NAME
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_snapshot=latest -e kube_confirm_restore=NAME
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_namespaces=shop     only creates what is missing in that namespace
#   ansible-playbook quorum.kubernetes.restore --tags list     only lists the snapshots, and the backups in kube_backup_repository
#   ansible-playbook quorum.kubernetes.restore --tags rehearse     only opens the newest backup, and reads every object
#
# plugin_utils/_plan/restore.py selects the hosts of each phase. With __opens_backup, only steps/open_backup.yml gets any.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __opens_backup: &opens_backup "{{ 'rehearse' in ansible_run_tags or kube_restore_namespaces | default('', true) is truthy }}"
    __operation: "{{ 'open_backup' if __opens_backup else 'restore' }}"
    __confirmations: [kube_confirm_restore, kube_confirm_lost, kube_restore_namespaces, kube_confirm_empty_claims]
  tags: [list, rehearse]

- name: List the snapshots and backups
  hosts: "{{ groups['kube_control_plane'] + groups['etcd'] | default([]) if 'list' in ansible_run_tags else [] }}"
  gather_facts: false
  become: true
  tags: [list]
  tasks:
    - name: Find the reachable hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: reachable
    - name: List the snapshots on the hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: snapshots
    - name: List the backups in the repository
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: list
      when: quorum_backup_repository | length > 0 and 'kube_control_plane' in group_names

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: restore
    __has_no_hosts: *opens_backup

- name: Keep the plan of the restore
  hosts: quorum_planned
  gather_facts: false
  tasks:
    - name: Keep the plan
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: plan

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Install private CA certificates
  ansible.builtin.import_playbook: steps/trust.yml

- name: Verify the backup
  hosts: quorum_restore_servers
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.restore
      restore_ca_cert_hash: "{{ __restore_plan.ca_cert_hash }}"
      restore_data_directory: &etcd_data >-
        {{ quorum_host.etcd_directory | default(kube_etcd_data_directory, true) | default('/var/lib/etcd')
           if 'etcd' in group_names else '/var/lib/etcd' }}
      restore_can_keep_etcd: "{{ __restore_plan.can_keep_etcd }}"

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml

- name: Check that etcd is healthy if its data is kept
  hosts: quorum_restore_kept_etcd
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Check the health of all etcd members
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: gate  # the health check

# From here on the API is unavailable. All etcd members stop at once, because a running member would keep its pre-restore data.
- name: Stop the control planes
  hosts: quorum_restore_control_planes
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Block the other playbooks until the restore is finished
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: begin
    - name: Stop etcd and its clients
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: stop
      when: inventory_hostname in __restore_plan.phases.stop

- name: Restore the private keys
  hosts: quorum_restore_control_planes
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the PKI and the user's files
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: pki

- name: Restore the data of stacked etcd
  hosts: quorum_restore_stacked
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the member's data directory
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: data
      vars:
        restore_name: "{{ quorum_host.node_name }}"
        restore_members: "{{ __restore_plan.members }}"

- name: Restore the data of external etcd
  hosts: quorum_restore_external
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    etcd_version: "{{ quorum_plan.etcd.version }}"
    etcd_in_use: false  # the existing etcd data is either lost or replaced by this play
    etcd_certificate_authority: {}  # the CA comes from the backup
  tasks:
    - name: Stop the etcd members
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: stop
    - name: Restore the etcd CA if it is missing
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: ca
    - name: Undo a rotation of the etcd CA
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: keys
    - name: Prepare the hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
      vars:
        etcd_start: false
    - name: Restore the member's data directory
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: data
      vars:
        restore_name: "{{ inventory_hostname }}"
        restore_members: "{{ quorum_plan.etcd.members }}"
        restore_owner: etcd
        restore_data_directory: *etcd_data
    - name: Start the etcd members
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: start

- name: Start the control planes
  hosts: quorum_restore_start
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start the static pods
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: start

# The play includes all hosts, because Ansible ends the playbook if all hosts of a play fail.
- name: Return the workers to the restored keys
  hosts: quorum_planned
  gather_facts: false
  become: true
  tasks:
    - name: Reconnect the kubelet if keys were rotated since the backup
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: worker
      vars:
        restore_name: "{{ quorum_host.node_name }}"
      when: not ansible_check_mode and inventory_hostname in __restore_plan.phases.workers

- name: Remove the extracted backup
  hosts: quorum_restore_servers
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the extracted backup
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: clean
    - name: Allow control planes with outdated etcd data to rejoin
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: done

- name: Finish a restore onto existing control planes
  hosts: quorum_restore_finish
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Reconcile the Node objects, and allow the other playbooks again
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: finish

# cluster.yml rejoins lost control planes, checks the nodes and fetches the kubeconfig. If the inventory has an invalid
# setting and no node needs to rejoin, its plays get no hosts, and the next one verifies the cluster.
- name: Rejoin missing nodes and apply the settings
  ansible.builtin.import_playbook: cluster.yml
  vars:
    __is_restored: true
    __operation: "{{ 'open_backup' if __has_no_hosts else 'after_restore' }}"
    __required_group: quorum_planned
    __has_no_hosts: *opens_backup

- name: Verify the cluster if the settings were not applied
  hosts: quorum_restore_verify
  gather_facts: false
  become: true
  tasks:
    - name: Wait until the cluster is healthy
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: verify

- name: Restore only namespaces, or rehearse
  ansible.builtin.import_playbook: steps/open_backup.yml
  vars:
    __opens_backup: *opens_backup
  tags: [rehearse]

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
  vars:
    __expected_down: "{{ hostvars[groups['quorum_planned'][0]].__restore_plan.lost | default([]) }}"
  tags: [rehearse]
