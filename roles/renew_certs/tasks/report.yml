---
- name: Report | Read the certificates
  quorum.kubernetes.kubeadm_certs:
    state: reported
    days: "{{ renew_certs_days }}"
    documents: "{{ renew_certs_documents }}"
    only_signable: "{{ __renew_certs_only_signable | default(false) }}"
  register: __renew_certs_report

- name: Report | Show the certificates
  ansible.builtin.debug:
    msg: "{{ [__renew_certs_headline] + __renew_certs_report.report }}"

- name: Report | Group the hosts that need a renewal or a restart
  ansible.builtin.group_by:
    key: "{{ 'quorum_renew_due' if __renew_certs_api_is_up else 'quorum_renew_expired' }}"
  changed_when: false  # only changes the in-memory inventory
  when: (__renew_certs_report.renew + __renew_certs_report.restart) | length > 0

- name: Report | Group the hosts whose kubelet certificate has expired
  ansible.builtin.group_by:
    key: quorum_renew_kubelet
  changed_when: false  # only changes the in-memory inventory
  when: __renew_certs_report.expired_kubelet_certificate | length > 0

- name: Report | Group the hosts with an expired certificate of external etcd
  ansible.builtin.group_by:
    key: quorum_renew_etcd
  changed_when: false  # only changes the in-memory inventory
  when: __renew_certs_report.certificates | selectattr('holder', 'eq', 'external-etcd') | selectattr('days_left', 'lt', 0) | length > 0
