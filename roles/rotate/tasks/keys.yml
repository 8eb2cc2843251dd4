# no_log also hides a task's error message, so the rescue section reports it.
---
- name: Keys | Get the keys without logging them
  when: inventory_hostname == ansible_play_hosts_all[0]
  block:
    - name: Keys | Read the keys that other hosts have stored
      quorum.kubernetes.kube_rotation:
        step: export
      delegate_to: "{{ __rotate_source }}"
      loop: "{{ __rotate_sources }}"
      loop_control: {loop_var: __rotate_source}
      no_log: true
      register: __rotate_exports

    - name: Keys | Provide the keys and certificates of each host
      quorum.kubernetes.kube_rotation_keys:
        step: "{{ __rotate_step }}"
        exports: "{{ __rotate_exports.results | items2dict(key_name='__rotate_source', value_name='shared') }}"
      no_log: true
      register: __rotate_keys
  rescue:
    - name: Keys | Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ __rotate_failures[0].msg ~ ' (' ~ __rotate_failures[0].__rotate_source ~ ')' if __rotate_failures
             else ansible_failed_result.msg | default('another host has failed') }}
      vars:
        __rotate_failures: "{{ ansible_failed_result.results | default([]) | select('failed') }}"
