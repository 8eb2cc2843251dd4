---
- name: Pod Security | List the pods that the new level would reject
  quorum.kubernetes.pod_security_info:
    level: "{{ security_pod_level }}"
    exempt: "{{ security_pod_exempt }}"
    fail: "{{ not kube_allow_pod_security_violations | bool }}"
