---
# Copies of the renew_certs.yml of 70bc996 and 922012a use this name.
- name: Wait for the API server and etcd
  ansible.builtin.import_tasks: wait_for_api.yml
