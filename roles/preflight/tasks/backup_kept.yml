---
- name: Fail if no copy of the backup outside the cluster is kept
  ansible.builtin.fail:
    msg: >-
      E2398 the backup was taken, but its only copy outside the cluster will be deleted with {{ quorum_plan.backup_deleted_with }}.
      Fix: upload it to a backup repository, or fetch it to a path that is kept, as W0921 says
  when: quorum_plan.backup_deleted_with | length > 0 and not ansible_check_mode
