---
- name: Confirm | Require the cluster name as confirmation
  ansible.builtin.assert:
    that: kube_confirm_restore == kube_cluster_name
    fail_msg: >-
      E2362 the restore of cluster {{ kube_cluster_name }} needs confirmation, because all changes since the backup will be lost{{
      ', and rotated keys become valid again: ' ~ __restore_keys.rotated | join(', ') if __restore_keys.rotated | default([]) else '' }}.
      Fix: to confirm, run again with -e kube_confirm_restore={{ kube_cluster_name }}
    quiet: true
