# no_log also hides a task's error message, so the rescue section reports it.
---
- name: Secrets | Create the join secrets
  block:
    - name: Secrets | Create a bootstrap token
      quorum.kubernetes.kubeadm_token:
        description: "{{ __control_plane_token_description | default('') }}"
        during_rotation: "{{ quorum_plan.repair_only | default(false) and __control_plane_token_description is undefined }}"
      delegate_to: "{{ control_plane_first }}"
      no_log: true
      register: control_plane_join_token

    - name: Secrets | Upload the certificates with a new certificate key
      quorum.kubernetes.kubeadm_certificate_key:
      delegate_to: "{{ control_plane_first }}"
      run_once: true  # each upload invalidates the previous key
      when: control_plane_join_as == 'control_plane'
      no_log: true
      register: control_plane_join_key
  rescue:
    - name: Secrets | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }}"
