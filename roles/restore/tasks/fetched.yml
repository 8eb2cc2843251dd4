---
- name: Fetched | Remove the snapshot from the controller
  ansible.builtin.file:
    path: "{{ __restore_transit.path }}"
    state: absent
  delegate_to: localhost
  vars:
    ansible_become: false  # an inventory that sets this overrides the keyword `become`
  check_mode: false
  changed_when: false  # the temporary directory is not a lasting change
  throttle: 1
  when: __restore_transit.path is defined
