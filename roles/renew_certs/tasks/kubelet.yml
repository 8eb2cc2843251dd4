---
- name: Kubelet | Sign its client certificate on a control plane
  quorum.kubernetes.kubelet_certificate:
    state: signed
    certificate: "{{ __renew_certs_report.expired_kubelet_certificate }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  throttle: 5  # below sshd's MaxSessions
  register: __renew_certs_signed

- name: Kubelet | Install the certificate and restart
  quorum.kubernetes.kubelet_certificate:
    state: installed
    certificate: "{{ __renew_certs_signed.certificate }}"
