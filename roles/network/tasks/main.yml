---
- name: Install the pod network
  ansible.builtin.include_tasks: "{{ kube_network_plugin }}.yml"
