# no_log also hides a task's error message, so the rescue section reports it.
---
- name: Key | Get the encryption key without logging it
  when: inventory_hostname == security_key_source
  block:
    - name: Key | Read or generate the encryption key
      quorum.kubernetes.kube_encryption:
        step: "{{ 'generate' if security_generate_key | bool else 'export' }}"
        encrypt: "{{ security_new_cluster }}"
      no_log: true
      register: __security_key
  rescue:
    - name: Key | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }}"

- name: Key | Copy the encryption key to the other control planes
  quorum.kubernetes.kube_encryption:
    step: install
    content: "{{ hostvars[security_key_source].__security_key.content | default('') }}"
  when: inventory_hostname != security_key_source
