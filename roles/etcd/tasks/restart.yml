---
- name: Restart | Restart the member as soon as etcd can keep its quorum without it
  quorum.kubernetes.etcd_service:
    state: restarted
    name: "{{ etcd_name }}"
    members: "{{ etcd_members }}"
    data_directory: "{{ __etcd_data_directory }}"
    # The role's main entry point may have been called with other variables.
    files: "{{ [] if __etcd_is_full | default(false) else __etcd_start.pending_files | default(__etcd_setting_files) }}"
    restart_on: "{{ __etcd_restart_on }}"
    ignore_nospace: "{{ __etcd_is_full | default(false) }}"
    ca_cert: "{{ __etcd_pki }}/ca.crt"
    client_cert: "{{ __etcd_pki }}/client.crt"
    client_key: "{{ __etcd_pki }}/client.key"
    timeout: "{{ etcd_timeout }}"
