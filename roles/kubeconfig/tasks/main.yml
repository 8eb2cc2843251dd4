---
# Inside the loop, the registered variable holds the result of the previous item.
- name: Issue, list or revoke kubeconfigs
  quorum.kubernetes.user_kubeconfig:
    state: "{{ __kubeconfig_state }}"
    user: "{{ kube_user or '' }}"
    role: "{{ kube_user_role or '' }}"
    namespace: "{{ kube_user_namespace or '' }}"
    lifetime: "{{ kube_user_lifetime }}"
    path: "{{ __kubeconfig_file }}"
    cluster: "{{ kube_cluster_name }}"
    expected_cluster: "{{ __kubeconfig_expected_cluster | default('') }}"
    server: "{{ (kube_kubeconfig_endpoint or '') if __kubeconfig_state == 'present' else '' }}"
    kubeconfig: "{{ kubeconfig_admin_conf }}"
  delegate_to: "{{ __kubeconfig_host }}"
  loop: "{{ kubeconfig_control_planes }}"
  loop_control: {loop_var: __kubeconfig_host}
  register: __kubeconfig_attempt
  when: >-
    __kubeconfig_host == kubeconfig_control_planes[0] or __kubeconfig_attempt is not defined or __kubeconfig_attempt is unreachable
    or __kubeconfig_attempt.code | default('') in __kubeconfig_host_errors
  failed_when: false  # the next tasks report the last attempt
  ignore_unreachable: true

- name: Fail if no control plane is available
  ansible.builtin.fail:
    msg: >-
      E2650 no control plane is available; the last one tried is {{ __kubeconfig_result.__kubeconfig_host }}:
      {{ __kubeconfig_result.msg | regex_replace('^Task failed: ') if 'cause' in __kubeconfig_result
         else 'it is unreachable. Fix: run check.yml' }}
  when: __kubeconfig_result is unreachable

- name: Fail if the last attempt failed
  ansible.builtin.fail:
    msg: "{{ __kubeconfig_result.msg }}"
  when: __kubeconfig_result.report is not defined

- name: Show the kubeconfigs
  ansible.builtin.debug:
    msg: "{{ __kubeconfig_lines }}"
