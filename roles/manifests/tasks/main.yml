---
- name: Apply new and changed manifests
  quorum.kubernetes.cluster_manifests:
    manifests: >-
      {{ dict(manifests_files | zip(query('ansible.builtin.file', *manifests_files, rstrip=false)))
         | dict2items(key_name='name', value_name='content') }}
    overwrite: "{{ manifests_overwrite }}"
    timeout: "{{ manifests_timeout }}"
