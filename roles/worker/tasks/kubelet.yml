---
- name: Kubelet | Change only the kubelet
  ansible.builtin.import_tasks: change.yml
  vars:
    __worker_part: kubelet
