---
- name: Begin | Record that a restore is in progress
  quorum.kubernetes.host_config:
    files:
      - path: "{{ __restore_marker }}"
        content: "Run restore.yml again to finish the restore.\n"
  when: not kube_restore_keep_etcd | bool  # no data is replaced, and E2335 keeps cluster.yml away from it
