---
- name: No CNI | Skip the pod network
  ansible.builtin.debug:
    msg: Nodes stay NotReady until a pod network is installed.
  when: quorum_plan.is_new | default(true)
