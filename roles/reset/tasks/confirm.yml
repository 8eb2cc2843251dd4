---
- name: Confirm | Prompt for the cluster name
  ansible.builtin.pause:
    prompt: "{{ __reset_prompt }}"
  run_once: true
  when: reset_confirm == '' and not ansible_check_mode
  register: __reset_prompt_result

- name: Confirm | Verify the cluster name
  ansible.builtin.assert:
    that: __reset_answer == kube_cluster_name or ansible_check_mode
    fail_msg: >-
      E2430 the reset of cluster '{{ kube_cluster_name }}' was not confirmed with its name. Nothing was changed.
      Fix: run again with -e kube_confirm_reset={{ kube_cluster_name }}
    quiet: true
  run_once: true
