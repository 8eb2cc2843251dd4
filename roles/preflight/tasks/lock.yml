---
# All runs lock the control planes in the same order, and stop at the first refusal. So if two start at once, one proceeds.
- name: Acquire the cluster lock
  quorum.kubernetes.kube_lock:
    keep_alive: true
    required: "{{ __preflight_lock_host in __preflight_lock_required | default([]) }}"
  delegate_to: "{{ __preflight_lock_host }}"
  loop: "{{ __preflight_lock_hosts | default(preflight_control_planes) | sort }}"
  loop_control:
    loop_var: __preflight_lock_host
    break_when: __preflight_lock is failed or __preflight_lock is unreachable
  register: __preflight_lock
  run_once: true  # a refusal fails the task for all hosts
  ignore_unreachable: false  # if the connection to a required host is lost now, the run must fail
