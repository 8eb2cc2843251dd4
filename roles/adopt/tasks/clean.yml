---
- name: Clean | Delete kubespray's keys, scripts and timer
  quorum.kubernetes.adoption_step:
    step: clean
    timeout: "{{ adopt_timeout }}"
  when: __adopt_plan.plan.from_kubespray

- name: Clean | Release the cluster lock
  quorum.kubernetes.kube_lock:
    state: absent
  when: __adopt_is_control_plane

- name: Clean | Show what is left to you
  ansible.builtin.debug:
    msg: "{{ ['The cluster is adopted.' ~ (' This stays yours:' if __adopt_plan.plan.notes else '')] + __adopt_plan.plan.notes }}"
  run_once: true
