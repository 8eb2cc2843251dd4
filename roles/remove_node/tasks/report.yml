---
- name: Report | Check the remaining cluster
  quorum.kubernetes.kube_health:
    api_ready: true
    nodes_ready: ["{{ __remove_node_host_plans[inventory_hostname].node_name }}"]
    timeout: "{{ remove_node_timeout }}"
  register: __remove_node_health

- name: Report | Record the cluster summary
  ansible.builtin.set_stats:
    data:
      quorum_summary: "{{ __remove_node_summary }}"
    aggregate: false

- name: Report | Show the next steps
  ansible.builtin.debug:
    msg: "{{ __remove_node_removal_plan.next }}"
  when: lookup('ansible.builtin.config', 'DEFAULT_STDOUT_CALLBACK') != 'quorum.kubernetes.timeline'
