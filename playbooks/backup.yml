---
# Save a verified etcd snapshot and the PKI in one encrypted file, and copy it to the controller and to kube_backup_repository.
# The passphrase comes from ansible-vault or from KUBE_BACKUP_PASSPHRASE in the environment.
#   ansible-playbook quorum.kubernetes.backup -e kube_backup_from_member=HOST     after etcd has lost quorum

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: backup
    __confirmations: [kube_backup_from_member, kube_confirm_lost]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain
    # In a network partition, only workers or load balancers may still reach the other members.
    __probes_peers: "{{ kube_backup_from_member | default('', true) is truthy }}"
    __queried_hosts: "~^(kube_control_plane|etcd{{ '|kube_node|load_balancer' if __probes_peers else '' }})$"

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Back up the cluster
  ansible.builtin.import_playbook: steps/backup.yml

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml

- name: Verify that the backup is kept
  hosts: quorum_planned[0]
  gather_facts: false
  tasks:
    - name: Fail if no copy outside the cluster outlives the run
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: backup_kept

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
  vars:
    __expected_down: "{{ groups['all'] if kube_backup_from_member | default('', true) else [] }}"
