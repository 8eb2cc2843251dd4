---
# Running control planes and etcd members go one at a time, because the writes compete with etcd for disk I/O.
- name: Transfer the bundle
  hosts: >-
    {{ __one_by_one + __pending | reject('in', __one_by_one) | list if 'quorum_bundle' in groups and __is_due | default(true) else [] }}
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ [1] * __one_by_one | length + ['100%'] if 'quorum_bundle' in groups else 0 }}"
  vars:
    __checks: "{{ groups['quorum_bundle'] | map('extract', hostvars) | map(attribute='__host_bundle', default={}) }}"
    __changing: "{{ groups['quorum_bundle'] | zip(__checks) | selectattr('1.changes', 'defined') | selectattr('1.changes') }}"
    __pending: "{{ __changing | map('first') }}"
    __one_by_one: "{{ __changing | selectattr('1.in_service') | map('first') }}"
  tasks:
    - name: Transfer what the host lacks
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: bundle
      vars:
        __host_bundle_needs: "{{ __preflight_plan.bundle[inventory_hostname] }}"
      when: inventory_hostname in __preflight_plan.bundle | default({})  # a restore plans twice, and groups only grow
