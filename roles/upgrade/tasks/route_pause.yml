---
- name: Route | Report that the cluster has not reached the desired version
  ansible.builtin.fail:
    msg: >-
      E0535 the upgrade has stopped at {{ upgrade_version }}.
      {{ __upgrade_route.pause | join(' ') or 'Fix: run again with -e kube_confirm_upgrade=' ~ upgrade_cluster }}
  run_once: true
