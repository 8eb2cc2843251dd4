---
- name: Trust | Install the trust store
  quorum.kubernetes.host_packages:
    packages:
      - name: ca-certificates
    proxy: "{{ quorum_proxy }}"
  when: (kube_trusted_cas or '') | trim | length > 0

- name: Trust | Update the trusted CA certificates
  quorum.kubernetes.host_trust:
    certificates: "{{ kube_trusted_cas or '' }}"
