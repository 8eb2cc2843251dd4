---
- name: Route | Report that the cluster has not reached the desired version
  ansible.builtin.fail:
    msg: >-
      E0535 the upgrade has stopped at {{ __quorum_version }}.
      {{ __upgrade_route.pause | join(' ') or 'Fix: run again with -e kube_confirm_upgrade=' ~ kube_cluster_name }}
  run_once: true
