---
# Another run may hold the lock on any reachable control plane.
- name: Acquire the lock
  quorum.kubernetes.kube_lock:
  register: __preflight_lock
  failed_when: false
  when: inventory_hostname in preflight_control_planes

- name: Fail if another run holds the lock
  ansible.builtin.fail:
    msg: "{{ __preflight_lock_errors | first }}"
  run_once: true
  when: __preflight_lock_errors | length > 0
