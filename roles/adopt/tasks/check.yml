---
- name: Check | Gather facts for the new inventory
  ansible.builtin.import_role:
    name: quorum.kubernetes.preflight
    tasks_from: facts
    rolespec_validate: false
  vars:
    preflight_node_name: "{{ __adopt_probes.node_name }}"
    preflight_endpoint: "{{ __adopt_probes.endpoint }}"
    preflight_api_port: "{{ __adopt_probes.api_port }}"
    preflight_resolver_file: "{{ __adopt_probes.resolver_file }}"
    __preflight_files: "{{ __adopt_probes.files }}"
    __preflight_vip: "{{ __adopt_probes.vip }}"
  when: __adopt_probes | length > 0  # a listed machine may not be part of the cluster
  ignore_unreachable: true  # the checks report it

- name: Check | Run the preflight checks
  quorum.kubernetes.adoption_plan:
    directory: "{{ adopt_directory }}"
    described: "{{ adopt_inventory }}"
    preflight: true
  run_once: true
