---
- name: Encrypt the CA of external etcd
  hosts: quorum_backup_etcd
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Encrypt the etcd CA for the backup
      ansible.builtin.include_role:
        name: quorum.kubernetes.backup
        tasks_from: seal

- name: Back up the cluster
  hosts: quorum_backup
  gather_facts: false
  become: true
  vars: &archives
    backup_more_secrets: >-
      {{ dict(groups['quorum_etcd_ca_archived']
              | zip(groups['quorum_etcd_ca_archived'] | map('extract', hostvars, ['__backup_ca_archive', 'sealed']))) }}
  tasks:
    - name: Back up the cluster
      ansible.builtin.include_role:
        name: quorum.kubernetes.backup
      vars:
        __backup_requires_etcd_ca: true

- name: Back up the surviving etcd member
  hosts: quorum_backup_member
  gather_facts: false
  become: true
  vars: *archives
  tasks:
    - name: Back up the member's data
      ansible.builtin.include_role:
        name: quorum.kubernetes.backup
        tasks_from: from_member
      vars:
        __backup_servers: "{{ (groups['kube_control_plane'] + groups['etcd'] | default([])) | select('in', groups['quorum_planned']) }}"
