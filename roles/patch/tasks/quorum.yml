---
- name: Quorum | Wait until etcd keeps its quorum without this member
  quorum.kubernetes.etcd_info:
    healthy: "{{ not __patch_step.resumed }}"  # the member of a resumed host may be down
    step:
      action: restart
      member: "{{ __patch_etcd.member }}"
    endpoints: "{{ __patch_etcd.endpoints | default(omit) }}"
    ca_cert: "{{ __patch_etcd.ca_cert | default(omit) }}"
    client_cert: "{{ __patch_etcd.client_cert | default(omit) }}"
    client_key: "{{ __patch_etcd.client_key | default(omit) }}"
    timeout: "{{ 0 if ansible_check_mode else patch_gate_timeout | int }}"
  delegate_to: "{{ __patch_etcd.host }}"
  when: __patch_has_etcd
