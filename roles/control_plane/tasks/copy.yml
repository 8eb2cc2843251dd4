---
- name: Copy | Read the files of the other control planes
  ansible.builtin.import_tasks: export.yml

- name: Copy | Write the static pods and files that they agree on
  quorum.kubernetes.unmanaged_pods:
    step: copy
    exports: "{{ __control_plane_exports.results | map(attribute='export') }}"
    node_name: "{{ quorum_host.node_name }}"
    node_ip: "{{ quorum_host.node_ip }}"
