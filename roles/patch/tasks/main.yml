---
- name: Check etcd before the first change
  ansible.builtin.import_tasks: quorum.yml

- name: Report the host as changed in check mode
  ansible.builtin.debug:
    msg: would be patched
  changed_when: true
  when: ansible_check_mode

- name: Patch the host
  ansible.builtin.include_tasks: host.yml
  when: not ansible_check_mode

# The other hosts of a batch are finished first, so that only the failed one stays out of service.
- name: Stop if a host of this batch failed
  ansible.builtin.assert:
    that: __patch_failed | length == 0
    fail_msg: >-
      E2806 patching stopped, because {{ __patch_failed | join(', ') }} failed.
      Fix: resolve the error reported for that host, and run again
    quiet: true

- name: Wait for the workloads
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
  when: quorum_host.is_node and not ansible_check_mode
