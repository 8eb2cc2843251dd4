---
- name: Gather health facts
  quorum.kubernetes.check_info:
    version: "{{ check_version }}"
    service: "{{ check_service }}"
    probe: "{{ 'probe' not in ansible_skip_tags }}"
    backups: "{{ check_backup_directory }}"
    repository: "{{ quorum_backup_repository if inventory_hostname in check_control_planes else '' }}"
    cluster: "{{ check_cluster }}"
    delegate_address: "{{ __check_delegate }}"
    timeout: "{{ check_timeout }}"
    support_bundle: "{{ check_support_bundle }}"
  register: __check_info

- name: Report problems and their root causes
  quorum.kubernetes.check_report:
    accept: "{{ check_accept }}"
    strict: "{{ check_strict }}"
    json: "{{ check_json }}"
    html: "{{ check_page }}"
    metrics: "{{ check_metrics }}"
    support_bundle: "{{ check_support_bundle }}"
  register: __check_report
  run_once: true

- name: Record that the cluster is older than the desired version
  ansible.builtin.group_by:
    key: quorum_needs_upgrade
  changed_when: false  # only changes the in-memory inventory
  run_once: true
  when: __check_report.older  # a node is older than check_version
