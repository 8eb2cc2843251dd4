---
- name: Abandon | Exchange the roles of the old and the new keys
  quorum.kubernetes.kube_rotation:
    step: abandon
    resume_after: "{{ __rotate_next.plan.resume_after }}"
