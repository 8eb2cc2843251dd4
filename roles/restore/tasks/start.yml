---
- name: Start | Start the static pods again
  quorum.kubernetes.static_pods:
    state: started

- name: Start | Wait until the API servers and etcd are ready
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    timeout: "{{ restore_timeout }}"
  when: not ansible_check_mode
