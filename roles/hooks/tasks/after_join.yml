---
- name: Join | Run the after_join hooks
  ansible.builtin.import_tasks: main.yml

- name: Join | Record that the hooks have run
  quorum.kubernetes.host_config:
    absent: ["{{ __hooks_pending }}"]
