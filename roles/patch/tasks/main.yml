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

# One call covers the batch. If it fails, all its hosts fail, which ends the run.
- name: Wait until the evicted workloads are ready
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    state: recovered
    allow_downtime: "{{ patch_allow_downtime }}"
    timeout: "{{ patch_drain_timeout }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true
  when: quorum_host.is_node and not ansible_check_mode
