---
# Restore a cluster from a backup: roll back a running cluster, or rebuild it after all control planes or all etcd hosts are
# lost. Every host verifies the whole backup before anything changes. Workers keep running.
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_backup=FILE -e kube_confirm_restore=NAME
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_snapshot=latest -e kube_confirm_restore=NAME
#   ansible-playbook quorum.kubernetes.restore --tags list     only lists the snapshots, and the backups in kube_backup_repository
#
# plugin_utils/_plan/restore.py selects the hosts of each phase.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: restore
    __confirmations: [kube_confirm_restore, restore_confirm, kube_confirm_lost]
  tags: [list]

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

- name: Keep the plan of the restore
  hosts: "{{ groups['quorum_planned'] | default([]) }}"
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
  hosts: "{{ groups['quorum_restore_servers'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __etcd_data: &etcd_data "{{ quorum_host.etcd_directory | default(kube_etcd_data_directory, true) | default('/var/lib/etcd') }}"
  roles:
    - role: quorum.kubernetes.restore
      restore_ca_cert_hash: "{{ __restore_plan.ca_cert_hash }}"
      restore_data_directory: "{{ __etcd_data if 'etcd' in group_names else '/var/lib/etcd' }}"
      restore_can_keep_etcd: "{{ __restore_plan.can_keep_etcd }}"

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml

- name: Check that etcd is healthy if its data is kept
  hosts: "{{ groups['quorum_restore_kept_etcd'] | default([]) }}"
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
  hosts: "{{ groups['quorum_restore_control_planes'] | default([]) }}"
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
      when: "'quorum_restore_stop' in group_names"

# The other control planes get the PKI when they join, but kubeadm does not copy an EncryptionConfiguration or managed files.
- name: Restore the private keys
  hosts: "{{ groups['quorum_restore_control_planes'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __needs_pki: "{{ 'quorum_restore_pki' in group_names }}"
  tasks:
    - name: Undo key rotations since the backup
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: keys
    - name: Restore the PKI, the EncryptionConfiguration and missing managed files
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: secrets
      vars:
        restore_secrets: "{{ ['/etc'] if __needs_pki else [] }}"
      when: >-
        __needs_pki or __restore_unpacked_backup.encryption_config | default([]) | length > 0
        or __restore_unpacked_backup.managed_files | default([]) | length > 0
    - name: End a rotation that was in progress when the backup was taken
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: keys
      when: __needs_pki
    - name: Restore the user's static pods and files
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: unmanaged
      vars:
        __restore_step: restore
      when: __restore_unpacked_backup.manifest.unmanaged is defined

- name: Restore the data of stacked etcd
  hosts: "{{ groups['quorum_restore_stacked'] | default([]) }}"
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
  hosts: "{{ groups['quorum_restore_external'] | default([]) }}"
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
  hosts: "{{ groups['quorum_restore_start'] | default([]) }}"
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
  hosts: "{{ groups['quorum_planned'] | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Reconnect the kubelet if keys were rotated since the backup
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: worker
      vars:
        restore_name: "{{ quorum_host.node_name }}"
      when: not ansible_check_mode and 'quorum_restore_workers' in group_names

- name: Remove the extracted backup
  hosts: "{{ groups['quorum_restore_servers'] | default([]) }}"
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
  ansible.builtin.import_playbook: steps/finish_restore.yml
  vars:
    __phase: quorum_restore_finish

# cluster.yml rejoins lost control planes, checks the nodes and fetches the kubeconfig. If the inventory has an invalid
# setting and no node needs to rejoin, the plan sets restore_only, which skips the rest of cluster.yml.
- name: Rejoin missing nodes and apply the settings
  ansible.builtin.import_playbook: cluster.yml
  vars:
    __is_restored: true
    __operation: after_restore
    __required_group: quorum_planned
  when: not quorum_plan.restore_only | default(false)

- name: Verify the cluster if the settings were not applied
  hosts: "{{ groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Wait until the cluster is healthy
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: verify
      when: quorum_plan.restore_only | default(false)

- name: Release the lock if the settings were not applied
  ansible.builtin.import_playbook: steps/unlock.yml
  when: quorum_plan.restore_only | default(false)

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
  vars:
    __expected_down: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].__restore_plan.lost | default([]) }}"
