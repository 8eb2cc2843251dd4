---
- name: Group | Group the hosts by their remaining upgrade step
  ansible.builtin.group_by:
    key: "quorum_upgrade_{{ __upgrade_step.kind }}"
  changed_when: false  # only changes the in-memory inventory

- name: Group | Group the workers that an interrupted run left cordoned
  ansible.builtin.group_by:
    key: quorum_upgrade_resumed
  changed_when: false  # only changes the in-memory inventory
  when: __upgrade_step.resumed
