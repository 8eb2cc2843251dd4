# no_log also hides a task's error message, so the rescue section reports it.
---
- name: Prepare | Save the old keys, and generate private keys for the certificates
  quorum.kubernetes.kube_rotation:
    step: request
    names: "{{ __rotate_names }}"
  register: __rotate_request

- name: Prepare | Get the new keys without logging them
  when: inventory_hostname == ansible_play_hosts_all[0]
  block:
    - name: Prepare | Generate the new keys, and sign the certificates
      quorum.kubernetes.kube_rotation_keys:
      no_log: true
      register: __rotate_keys
  rescue:
    - name: Prepare | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg }}"

- name: Prepare | Store the new keys
  quorum.kubernetes.kube_rotation:
    step: prepare
    names: "{{ __rotate_names }}"
    rotation_id: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.rotation_id }}"
    issued: "{{ hostvars[ansible_play_hosts_all[0]].__rotate_keys.issued[inventory_hostname] }}"
