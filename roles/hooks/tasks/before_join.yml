---
- name: Join | Record that the after_join hooks are pending
  quorum.kubernetes.host_config:
    files:
      - path: "{{ __hooks_pending }}"
        content: "The next cluster.yml runs the after_join hooks for this node.\n"
