---
# The Lease may be missing, because this run may have acquired the lock before a timer or an API server existed.
- name: Schedule | Record the cluster lock in a Lease, so that renewal timers respect it
  quorum.kubernetes.kube_lock:
    shared: true
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true
  when: quorum_plan.renewal.schedule | length > 0

- name: Schedule | Install or remove the timer
  quorum.kubernetes.kubeadm_certs_timer:
    schedule: "{{ quorum_plan.renewal.schedule }}"
    days: "{{ quorum_plan.renewal.days }}"
    validity: "{{ quorum_plan.renewal.validity }}"
    algorithm: "{{ quorum_plan.renewal.algorithm }}"
