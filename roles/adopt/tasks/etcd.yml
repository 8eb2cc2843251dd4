---
- name: Etcd | Replace the etcd service with a static pod
  quorum.kubernetes.adoption_step:
    step: etcd
    documents: "{{ __adopt_plan.plan.documents }}"
    etcd_image_tag: "{{ __adopt_etcd_image_tag }}"
    timeout: "{{ adopt_timeout }}"
  when: __adopt_is_control_plane

- name: Etcd | Replace the unit of external etcd
  quorum.kubernetes.adoption_step:
    step: etcd
    timeout: "{{ adopt_timeout }}"
  when: not __adopt_is_control_plane
