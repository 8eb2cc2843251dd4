---
- name: Compact and defragment etcd
  ansible.builtin.import_tasks: members.yml

- name: Raise the quota of a full etcd, one member at a time
  ansible.builtin.include_tasks: quota.yml
  loop: "{{ __defrag_compaction.below_quota }}"
  loop_control:
    loop_var: __defrag_name
  when: __defrag_name in __defrag_hosts and __defrag_hosts[__defrag_name] not in __defrag_absent

- name: Clear the NOSPACE alarm
  quorum.kubernetes.etcd_defrag:
    step: disarm
    timeout: "{{ defrag_timeout }}"
  register: __defrag_result

- name: Wait until the API server is ready
  quorum.kubernetes.kube_health:
    api_ready: true
    timeout: "{{ defrag_timeout }}"
  when: not ansible_check_mode

- name: Store a raised quota for upgrades and joins
  quorum.kubernetes.kubeadm_etcd_quota:
    part: cluster
    quota_bytes: "{{ defrag_quota_bytes }}"
    timeout: "{{ defrag_timeout }}"
  when: defrag_stacked | bool

- name: Report the database sizes
  ansible.builtin.debug:
    msg: "etcd before: {{ __defrag_compaction.sizes | join(', ') }}. Now: {{ __defrag_result.sizes | join(', ') }}."
