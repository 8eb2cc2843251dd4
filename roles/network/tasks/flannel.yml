---
- name: Flannel | Read its objects
  ansible.builtin.include_vars: flannel.yml

- name: Flannel | Apply its objects
  quorum.kubernetes.kube_apply:
    name: network
    verify_traffic: "{{ network_verify_traffic }}"
    objects: "{{ __network_flannel_objects }}"
    new: "{{ quorum_plan.is_new | default(false) }}"
