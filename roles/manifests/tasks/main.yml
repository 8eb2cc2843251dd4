---
- name: Apply new and changed manifests
  quorum.kubernetes.cluster_manifests:
    manifests: >-
      {{ dict(__manifests_files | zip(query('ansible.builtin.file', *__manifests_files, rstrip=false)))
         | dict2items(key_name='name', value_name='content') }}
    overwrite: "{{ kube_overwrite_manual_changes }}"
    timeout: "{{ manifests_timeout }}"
