# Writes only certificates, which etcd and the API servers load without a restart. It needs no quorum.
---
- name: Renew | Issue the certificates
  ansible.builtin.include_tasks: certificates.yml

- name: Renew | Write the certificates
  quorum.kubernetes.host_config:
    files: "{{ __etcd_certificate_files }}"

- name: Renew | Restart the kubelet, which ends the CrashLoopBackOff of its API server
  quorum.kubernetes.builtin_systemd_service:
    name: kubelet
    state: restarted
  when: not etcd_is_member | bool
