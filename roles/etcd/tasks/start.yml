---
- name: Start | Start the member without waiting for the others
  quorum.kubernetes.etcd_service:
    state: started
    all_members_empty: "{{ __etcd_all_members_empty }}"
    in_use: "{{ etcd_in_use }}"
    name: "{{ etcd_name }}"
    members: "{{ etcd_members }}"
    token: "{{ etcd_token }}"
    data_directory: "{{ __etcd_data_directory }}"
    files: "{{ __etcd_setting_files }}"
    restart_on: "{{ __etcd_restart_on }}"
    unusable: "{{ quorum_host.unusable_member | default(false) }}"
    ca_cert: "{{ __etcd_pki }}/ca.crt"
    client_cert: "{{ __etcd_pki }}/client.crt"
    client_key: "{{ __etcd_pki }}/client.key"
    timeout: "{{ etcd_timeout }}"
  register: __etcd_start

- name: Start | Group the members that must join or restart
  ansible.builtin.group_by:
    # quorum_etcd_join, quorum_etcd_restart
    key: quorum_etcd_{{ __etcd_start.needs }}
  changed_when: false
  when: __etcd_start.needs | default('') in ['join', 'restart']
