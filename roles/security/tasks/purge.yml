---
- name: Purge | Compact etcd and defragment all members
  ansible.builtin.import_role:
    name: quorum.kubernetes.defrag
    tasks_from: members
  vars:
    defrag_force: true
    defrag_timeout: "{{ security_timeout }}"

- name: Purge | Verify and record that etcd has no unencrypted Secrets
  quorum.kubernetes.kube_encryption:
    step: rewrite
    encrypt: true
    timeout: "{{ security_timeout }}"
