---
# Restore a cluster from a backup: roll back a running cluster, or rebuild it after all control planes or all etcd hosts are
# lost. Every host verifies the whole backup before anything changes. Workers keep running.
#   ansible-playbook quorum.kubernetes.restore -e kube_restore_backup=FILE -e kube_confirm_restore=NAME
#   ansible-playbook quorum.kubernetes.restore --tags list     only lists the backups in kube_backup_repository

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: restore
    __confirmations: [kube_confirm_restore, restore_confirm]
  tags: [list]

- name: List the backups in the repository
  hosts: "{{ 'kube_control_plane' if 'list' in ansible_run_tags else [] }}"
  gather_facts: false
  become: true
  tags: [list]
  tasks:
    - name: List the backups
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: list

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: restore

# Ansible validates role arguments regardless of tags. With --tags list, the affected plays therefore target no hosts.
- name: Verify the backup
  hosts: "{{ [] if 'list' in ansible_run_tags else '~^(kube_control_plane|etcd)$' }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __hosts: "{{ (groups['kube_control_plane'] + groups['etcd'] | default([])) | unique }}"
    __states: "{{ quorum_plan.hosts | dict2items }}"
    # The CA hash of the running cluster, or the one that the workers of a lost cluster trust.
    __infos: "{{ groups['all'] | map('extract', hostvars, '__preflight_info') | select('defined') }}"
    __ca_hashes: "{{ __infos | map(attribute='host.kubeadm.ca_sha256', default='') | unique }}"
    __etcd_data: &etcd_data "{{ kube_etcd_data_directory | default('/var/lib/etcd') }}"
    __unreachable: "{{ __states | selectattr('value.state', 'equalto', 'unknown') | map(attribute='key') }}"
  roles:
    - role: quorum.kubernetes.restore
      restore_ca_cert_hash: "{{ ([quorum_plan.ca_cert_hash] + __ca_hashes) | select | first | default('') }}"
      restore_silent_hosts: "{{ __hosts | select('in', __unreachable) }}"
      restore_data_directory: "{{ __etcd_data if inventory_hostname in groups['etcd'] | default([]) else '/var/lib/etcd' }}"
      restore_can_keep_etcd: "{{ quorum_plan.etcd.external and not quorum_plan.initialized }}"

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml

- name: Check that etcd is healthy if its data is kept
  hosts: "{{ (groups['etcd'] | default([]))[:1] if __keeps_etcd else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __keeps_etcd: &keeps_etcd >-
      {{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan.restore_keep_etcd | default(false) }}
  tasks:
    - name: Check the health of all etcd members
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: gate  # the health check
      vars:
        etcd_hosts: "{{ groups['etcd'] }}"
        etcd_members: "{{ quorum_plan.etcd.members }}"

# From here on the API is unavailable. All etcd members stop at once, because a running member would keep its pre-restore data.
- name: Stop the control planes
  hosts: kube_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __has_lost_data: "{{ __preflight_info.host.kubeadm.data_loss | default('') | length > 0 }}"
  tasks:
    - name: Stop etcd and its clients
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: stop
      when: (quorum_plan.initialized and quorum_plan.hosts[inventory_hostname].state != 'none') or __has_lost_data

# The other control planes get the PKI when they join, but kubeadm does not copy an EncryptionConfiguration or managed files.
- name: Restore the private keys
  hosts: kube_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __needs_pki: "{{ not quorum_plan.initialized and inventory_hostname == quorum_plan.first_control_plane }}"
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

# If all control planes were lost, the first one starts alone and the others join it, as in a new cluster.
- name: Restore the data of stacked etcd
  hosts: kube_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __complete: "{{ quorum_plan.hosts | dict2items | selectattr('value.state', 'equalto', 'complete') | map(attribute='key') }}"
    __complete_control_planes: "{{ groups['kube_control_plane'] | select('in', __complete) }}"
    __hosts: "{{ __complete_control_planes if quorum_plan.initialized else [quorum_plan.first_control_plane] }}"
    __names: "{{ __hosts | map('extract', quorum_plan.hosts, 'node_name') }}"
    __addresses: "{{ __hosts | map('extract', quorum_plan.hosts, 'node_ip') }}"
  tasks:
    - name: Restore the member's data directory
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: data
      vars:
        restore_name: "{{ quorum_plan.hosts[inventory_hostname].node_name }}"
        restore_members: "{{ dict(__names | zip(__addresses)) | dict2items(key_name='name', value_name='address') }}"
      when: not quorum_plan.etcd.external and inventory_hostname in __hosts

- name: Restore the data of external etcd
  hosts: "{{ [] if __keeps_etcd or 'list' in ansible_run_tags else groups['etcd'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __keeps_etcd: *keeps_etcd
    etcd_hosts: "{{ groups['etcd'] }}"
    etcd_members: "{{ quorum_plan.etcd.members }}"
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

# Of the control planes that lost their data, only the first is restored and started here. The others rejoin in cluster.yml.
- name: Start the control planes
  hosts: kube_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __has_lost_data: "{{ __preflight_info.host.kubeadm.data_loss | default('') | length > 0 }}"
  tasks:
    - name: Start the static pods
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: start
      when: >-
        quorum_plan.hosts[inventory_hostname].state == 'complete'
        or (__has_lost_data and not quorum_plan.initialized and inventory_hostname == quorum_plan.first_control_plane)

# The play includes the control planes, because Ansible ends the playbook if all hosts of a play fail.
- name: Return the workers to the restored keys
  hosts: ~^(kube_control_plane|kube_node)$
  gather_facts: false
  become: true
  tasks:
    - name: Reconnect the kubelet if keys were rotated since the backup
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: worker
      vars:
        restore_name: "{{ quorum_host.node_name }}"
      when: not ansible_check_mode and 'kube_control_plane' not in group_names and quorum_host.state in ['partial', 'complete']

- name: Remove the extracted backup
  hosts: ~^(kube_control_plane|etcd)$
  gather_facts: false
  become: true
  tasks:
    - name: Remove the extracted backup
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: clean
    - name: Remove restore files that an older version of this collection left behind
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: legacy_cleanup
    - name: Allow control planes with outdated etcd data to rejoin
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: done

# cluster.yml rejoins lost control planes, checks the nodes and fetches the kubeconfig. If the inventory has an invalid
# setting and no node needs to rejoin, the plan sets restore_only, which skips the rest of cluster.yml.
- name: Rejoin missing nodes and apply the settings
  ansible.builtin.import_playbook: cluster.yml
  vars:
    __is_restored: true
    __operation: after_restore
  when: not quorum_plan.restore_only | default(false)

- name: Verify the cluster if the settings were not applied
  hosts: "{{ groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Wait until the cluster is healthy
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: verify
      when: quorum_plan.restore_only | default(false)

- name: Release the lock if the settings were not applied
  ansible.builtin.import_playbook: steps/unlock.yml
  when: quorum_plan.restore_only | default(false)
