# no_log also hides a task's error message, so the rescue section reports it.
---
- name: Export | Read the user's static pods and files without logging them
  block:
    - name: Export | Read the user's static pods and files on the other control planes
      quorum.kubernetes.unmanaged_pods:
        step: export
      delegate_to: "{{ __control_plane_source }}"
      loop: "{{ quorum_plan.file_sources | reject('eq', inventory_hostname) }}"
      loop_control: {loop_var: __control_plane_source}
      no_log: true
      register: __control_plane_exports
  rescue:
    - name: Export | Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ ansible_failed_result.results | default([]) | select('failed') | map(attribute='msg') | unique | join('; ')
             or ansible_failed_result.msg | default('another host has failed') }}
