---
# Hosts need not reach each other over SSH, so the snapshot passes through the controller. fetched.yml removes it there.
- name: Fetch | Create a private directory on the controller
  ansible.builtin.tempfile:
    state: directory
    path: /var/tmp  # /tmp may be a tmpfs
    prefix: quorum-snapshot.
  delegate_to: localhost
  vars:
    ansible_become: false  # an inventory that sets this overrides the keyword `become`
  run_once: true
  check_mode: false
  register: __restore_transit
  changed_when: false  # the temporary directory is not a lasting change

- name: Fetch | Fetch the snapshot
  ansible.builtin.include_role:
    name: quorum.kubernetes.backup
    tasks_from: fetch
    apply: {check_mode: false}
  vars:
    __backup_result: "{{ __restore_selected[0] }}"
    __backup_is_transit: true
    backup_fetch_directory: "{{ __restore_transit.path }}"
  when: inventory_hostname == __restore_selected[0].host
