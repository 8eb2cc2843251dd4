---
- name: Load the add-on definitions
  ansible.builtin.include_vars:
    dir: known

- name: Install the selected add-ons and remove all others
  quorum.kubernetes.cluster_addons:
    addons: "{{ dict(__addons_names | zip(query('ansible.builtin.vars', *__addons_variables))) }}"
    images: "{{ __addons_images }}"
    mirror: "{{ kube_addons_mirror | default('https:/', true) }}"
    proxy: "{{ quorum_proxy }}"
    metrics_nodes: "{{ addons_measured_nodes }}"
    wait: "{{ addons_wait }}"
    timeout: "{{ addons_timeout }}"
