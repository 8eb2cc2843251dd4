---
# Check mode skips hooks, because they may wait for the result of a drain or join that did not happen.
- name: Run the hooks
  when: not ansible_check_mode
  block:
    - name: Include the hook files
      ansible.builtin.include_tasks: "{{ __hooks_path }}"
      loop: "{{ __hooks_paths }}"
      loop_control:
        loop_var: __hooks_path
  rescue:
    - name: Report the failed hook
      ansible.builtin.fail:
        msg: >-
          E2810 the {{ hooks_point }} hook failed for {{ inventory_hostname }} ({{ __hooks_paths | join(', ') }}).
          Fix: resolve the error above, and run again
      register: __hooks_failure
