---
- name: Flannel | Load the manifests
  ansible.builtin.include_vars: "{{ __network_file }}"
  loop: [flannel.yml, policies.yml]
  loop_control:
    loop_var: __network_file

# A restore onto new control planes is planned before an API server has the restored objects.
- name: Flannel | Read the settings of an existing installation
  quorum.kubernetes.kubeadm_info:
  register: __network_info
  when: not __network_policy_rollouts or (kube_network_mtu | int > 0 and quorum_plan.flannel_legacy_mtu | default(none) is none)

- name: Flannel | Apply the manifests
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    objects: "{{ __network_flannel_objects }}"
    new: "{{ quorum_plan.is_new | default(false) }}"
  loop: "{{ (__network_policy_rollouts[-1:] if ansible_check_mode else __network_policy_rollouts) or [__network_was_enforcing] }}"
  loop_control:
    loop_var: __network_enforces
    label: "{{ 'with' if __network_enforces else 'without' }} NetworkPolicies"
    break_when: __network_applied is failed
  register: __network_applied
