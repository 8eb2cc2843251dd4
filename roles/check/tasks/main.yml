---
- name: Gather health facts
  quorum.kubernetes.check_info:
    version: "{{ __check_version }}"
    service: "{{ kube_check_service or '' }}"
    probe: "{{ 'probe' not in ansible_skip_tags }}"
    backups: "{{ kube_backup_directory }}"
    repository: "{{ quorum_backup_repository if inventory_hostname in check_control_planes else '' }}"
    cluster: "{{ __check_cluster }}"
    delegate_address: "{{ __check_delegate }}"
    timeout: "{{ kube_check_timeout }}"
    support_bundle: "{{ kube_support_bundle or '' }}"
  register: __check_info

- name: Report problems and their root causes
  quorum.kubernetes.check_report:
    accept: "{{ kube_check_accept or '' }}"
    strict: "{{ kube_check_strict }}"
    json: "{{ kube_check_json or '' }}"
    html: "{{ kube_check_page or '' }}"
    metrics: "{{ kube_check_metrics or '' }}"
    support_bundle: "{{ kube_support_bundle or '' }}"
  register: __check_report
  run_once: true

- name: Record that the cluster is older than the desired version
  ansible.builtin.add_host:
    name: "{{ __check_host }}"
    groups: quorum_needs_upgrade
  loop: "{{ ansible_play_hosts_all if __check_report.older else [] }}"
  loop_control: {loop_var: __check_host}
  changed_when: false  # only changes the in-memory inventory
