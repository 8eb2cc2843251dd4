---
# upgrade_speaker is the control plane to which API calls are delegated.
# If the lock is lost, run_once stops the whole batch, before the user's hooks run.
- name: Check that this run still holds the cluster lock
  quorum.kubernetes.kube_lock:
  delegate_to: "{{ upgrade_speaker }}"
  run_once: true

- name: Wait until the batch may be disturbed
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: admit
  vars: &drain
    hooks_operation: upgrade
    __rollout_drains: "{{ __upgrade_step.drain }}"

- name: Upgrade a worker
  block:
    - name: Drain the node
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: drain
      vars: *drain

    - name: Run kubeadm upgrade
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ __quorum_version }}"
        ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
        timeouts: "{{ kube_timeouts }}"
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
      when: kube_drain_policy == 'stop' or not __upgrade_drain_timed_out
  always:
    - name: Uncordon the node
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: uncordon
      when: __upgrade_may_uncordon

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
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
