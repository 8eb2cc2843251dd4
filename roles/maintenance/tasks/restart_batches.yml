---
- name: Restart batches | Find the workers that run the same application
  quorum.kubernetes.kube_drain_plan:
    nodes: "{{ __maintenance_restarted_nodes }}"
    restart_batch: "{{ quorum_plan.upgrade_batch }}"
  register: __maintenance_sharing

- name: Restart batches | Keep them in separate batches
  ansible.builtin.set_fact:
    __maintenance_apart: >-
      {{ __maintenance_sharing.apart | default([])
         | map('map', 'extract', dict(__maintenance_restarted_nodes | zip(__maintenance_restarted))) | map('list') }}
