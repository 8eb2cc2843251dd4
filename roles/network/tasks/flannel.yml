---
- name: Flannel | Load the manifests
  ansible.builtin.include_vars: flannel.yml

# A restore onto new control planes is planned before an API server has the restored objects.
- name: Flannel | Read the MTU of an existing installation
  quorum.kubernetes.kubeadm_info:
  register: __network_info
  when: network_mtu | int > 0 and quorum_plan.flannel_legacy_mtu | default(none) is none

- name: Flannel | Apply the manifests
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    objects: "{{ __network_flannel_objects }}"
    new: "{{ quorum_plan.is_new | default(false) }}"
