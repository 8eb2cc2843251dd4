---
- name: Cleanup | Give the new external etcd CA to the timers that upload backups
  ansible.builtin.include_role:
    name: quorum.kubernetes.backup
    tasks_from: schedule
  when:
    - "'etcd-ca' in __rotate_names and quorum_plan.etcd.external and quorum_backup_repository | length > 0"
    - "'control_plane' in quorum_host.roles and inventory_hostname in quorum_plan.etcd.snapshot_hosts"

- name: Cleanup | Delete the retired keys
  quorum.kubernetes.kube_rotation:
    step: cleanup

- name: Cleanup | Report the result
  ansible.builtin.debug:
    msg: "The rotation of {{ __rotate_names | join(', ') }} is {{ 'abandoned' if __rotate_next.plan.abandoned else 'complete' }}."
  run_once: true
