---
# upgrade_speaker is the control plane to which API calls are delegated.
# If the lock is lost, run_once stops the whole batch, before the user's hooks run.
- name: Check that this run still holds the cluster lock
  quorum.kubernetes.kube_lock:
  delegate_to: "{{ upgrade_speaker }}"
  run_once: true

- name: Run the before_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: before_drain
    hooks_operation: upgrade

- name: Wait until earlier nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ upgrade_node_name }}"
    batch: "{{ __quorum_batch_nodes }}"
    state: "{{ 'admitted' if __upgrade_step.drain else 'recorded' }}"
    pending: "{{ __quorum_pending_nodes | default(omit) }}"
    wait_for_workloads: true
    empty_dir: "{{ upgrade_empty_dir }}"
    unmanaged: "{{ upgrade_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ upgrade_allow_downtime }}"
    timeout: "{{ upgrade_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ upgrade_speaker }}"
  run_once: true

- name: Upgrade a worker
  block:
    - name: Drain the node
      quorum.kubernetes.kube_drain:
        node: "{{ upgrade_node_name }}"
        state: drained
        empty_dir: "{{ upgrade_empty_dir }}"
        unmanaged: "{{ upgrade_unmanaged }}"
        ignore_budgets: "{{ __quorum_ignored_budgets }}"
        allow_downtime: "{{ upgrade_allow_downtime }}"
        timeout: "{{ upgrade_drain_timeout }}"
      delegate_to: "{{ upgrade_speaker }}"
      throttle: 8  # limits the memory used on the control plane; below sshd's MaxSessions
      when: __upgrade_step.drain

    - name: Run the after_drain hooks
      ansible.builtin.import_role:
        name: quorum.kubernetes.hooks
        rolespec_validate: false
      vars:
        hooks_point: after_drain
        hooks_operation: upgrade

    - name: Run kubeadm upgrade
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ upgrade_version }}"
        ignore_preflight_errors: "{{ upgrade_ignore_preflight_errors }}"
        timeouts: "{{ upgrade_timeouts }}"
        kubelet: "{{ quorum_plan.corrections.kubelets[inventory_hostname] | default({}) }}"
        timeout: "{{ upgrade_timeout }}"
      register: __upgrade_kubeadm

    - name: Upgrade the kubelet
      ansible.builtin.include_tasks: kubelet.yml

    - name: Run the before_uncordon hooks
      ansible.builtin.import_role:
        name: quorum.kubernetes.hooks
        rolespec_validate: false
      vars:
        hooks_point: before_uncordon
        hooks_operation: upgrade
  rescue:
    - name: Fail unless the drain policy is to continue
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('see the failed task above') }}"
      when: upgrade_drain_policy == 'stop' or not __upgrade_drain_timed_out
  always:
    - name: Uncordon the node
      quorum.kubernetes.kube_drain:
        node: "{{ upgrade_node_name }}"
        state: schedulable
        own_cordon_only: true
      delegate_to: "{{ upgrade_speaker }}"
      when: __upgrade_may_uncordon
      vars: {__quorum_cleanup: true}

    - name: Report a kubelet that was rolled back
      ansible.builtin.import_tasks: kubelet_report.yml

# The other hosts of a batch are finished first, so that only the failed one stays out of service.
- name: Stop if a worker of this batch failed
  ansible.builtin.assert:
    that: __upgrade_failed | length == 0
    fail_msg: >-
      E2570 the upgrade stopped, because {{ __upgrade_failed | join(', ') }} failed.
      Fix: resolve the error reported for that host, and run again
    quiet: true

- name: Wait for the workloads
  ansible.builtin.import_tasks: workloads.yml
