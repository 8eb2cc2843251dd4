---
security_encrypt: "{{ quorum_plan.encryption.encrypt | default(kube_encrypt_secrets) }}"
security_key_source: "{{ quorum_plan.encryption.source | default('') }}"
security_generate_key: "{{ quorum_plan.encryption.generate | default(false) }}"
security_new_cluster: "{{ quorum_plan.encryption.finish | default('') == 'record' }}"
security_purge_etcd: "{{ not quorum_plan.etcd.external | default(false) or quorum_plan.etcd.members | length > 0 }}"
security_pod_level: "{{ quorum_plan.pod_security.level | default(kube_hardening_pod_security) }}"
security_pod_exempt: "{{ quorum_plan.pod_security.exempt | default([]) }}"
security_timeout: 300
