---
- name: Health | Wait until the API server and etcd are ready
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    timeout: "{{ renew_certs_timeout }}"
