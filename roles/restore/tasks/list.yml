---
- name: List | Check that there is a repository
  ansible.builtin.assert:
    that: quorum_backup_repository | length > 0
    fail_msg: "E2371 kube_backup_repository is not set for this host. Fix: set it and its password in group_vars/all"
    quiet: true

- name: List | Install restic
  ansible.builtin.import_role:
    name: quorum.kubernetes.backup
    tasks_from: restic

# Query once, so that all hosts restore the same backup even if a timer uploads a newer one in the meantime.
- name: List | Query the repository
  quorum.kubernetes.backup_repository:
    repository: "{{ quorum_backup_repository }}"
    cluster: "{{ kube_cluster_name }}"
    id: "{{ kube_restore_from_repository or '' }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
  register: __restore_listed
  run_once: true

- name: List | Show the backups
  ansible.builtin.debug:
    msg: "{{ [__restore_heading] + (__restore_listed.backups or ['none']) }}"
  vars:
    __restore_heading: "{{ 'Selected backup' if kube_restore_from_repository else 'Backups' }} of the cluster {{ kube_cluster_name }}:"
  run_once: true
