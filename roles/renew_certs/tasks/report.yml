---
- name: Report | Read the certificates
  quorum.kubernetes.kubeadm_certs:
    state: reported
    days: "{{ kube_renew_days }}"
    documents: "{{ renew_certs_documents }}"
    only_signable: "{{ __renew_certs_only_signable | default(false) }}"
  register: __renew_certs_report

- name: Report | Show the certificates
  ansible.builtin.debug:
    msg: "{{ [__renew_certs_headline] + __renew_certs_report.report }}"
