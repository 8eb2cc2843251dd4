---
# Takes a verified backup, unless the importing playbook sets `__skip_backup`.

- name: Encrypt the CA of external etcd
  hosts: "{{ [] if __skip_backup | default(false) else groups['etcd'] | default([]) | select('in', __reachable) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __reachable: "{{ groups['quorum_planned'] | default([]) }}"
  tasks:
    - name: Encrypt the etcd CA for the backup
      ansible.builtin.import_role:
        name: quorum.kubernetes.backup
        tasks_from: seal
      # kubespray lists control planes in the group etcd. Their CA is saved with the PKI.
      when: groups['quorum_first'] | default([]) | intersect(groups['etcd']) | length == 0

- name: Back up the cluster
  hosts: "{{ [] if __skip_backup | default(false) or __member | default('') else groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  vars: &archives
    __etcd_hosts: "{{ groups['quorum_etcd_ca_archived'] | default([]) }}"
    __encrypted_archives: "{{ __etcd_hosts | map('extract', hostvars, ['__backup_ca_archive', 'sealed']) }}"
  tasks:
    - name: Back up the cluster
      ansible.builtin.import_role:
        name: quorum.kubernetes.backup
      vars:
        backup_more_secrets: "{{ dict(__etcd_hosts | zip(__encrypted_archives)) }}"
        __backup_requires_etcd_ca: true

- name: Back up the surviving etcd member
  hosts: "{{ __member | default([], true) }}"
  gather_facts: false
  become: true
  vars: *archives
  tasks:
    - name: Back up the member's data
      ansible.builtin.include_role:
        name: quorum.kubernetes.backup
        tasks_from: from_member
      vars:
        backup_more_secrets: "{{ dict(__etcd_hosts | zip(__encrypted_archives)) }}"
        __backup_servers: "{{ (groups['kube_control_plane'] + groups['etcd'] | default([])) | select('in', groups['quorum_planned']) }}"
