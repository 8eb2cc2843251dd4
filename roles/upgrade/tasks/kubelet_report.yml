---
- name: Kubelet report | Check for a rollback
  ansible.builtin.fail:
    msg: >-
      E2566 {{ __upgrade_kubelet_problem }}. The node was rolled back to kubelet {{ __upgrade_kubeadm.previous_kubelet }} and is Ready.
      Fix: correct the cause (journalctl -u kubelet), which may be a setting in the inventory, and run upgrade.yml again;
      or go back to an earlier patch release (docs/upgrade.md)
  when: __upgrade_kubelet_log is defined and __upgrade_rollback_failure is not defined
