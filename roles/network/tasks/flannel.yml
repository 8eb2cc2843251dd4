---
- name: Flannel | Load the manifests
  ansible.builtin.include_vars: flannel.yml

- name: Flannel | Apply the manifests
  quorum.kubernetes.kube_apply:
    name: network
    skip_owned: true
    verify_traffic: "{{ network_verify_traffic }}"
    objects: "{{ __network_flannel_objects }}"
    new: "{{ quorum_plan.is_new | default(false) }}"
