---
- name: Store | Replace kubeadm's ConfigMaps
  quorum.kubernetes.adoption_step:
    step: store
    # New members get the running version. upgrade.yml removes this tag when kubeadm's is at least as new.
    etcd_image_tag: >-
      {{ '' if quorum_plan.etcd.members or __adopt_etcd_image_tag == quorum_plan.versions.etcd else __adopt_etcd_image_tag }}
    documents: "{{ __adopt_plan.plan.documents }}"
    endpoint: "{{ quorum_plan.endpoint }}"
    timeout: "{{ adopt_timeout }}"
  when: inventory_hostname == quorum_plan.first_control_plane

- name: Store | Allow the other playbooks
  quorum.kubernetes.adoption_step:
    step: release
    timeout: "{{ adopt_timeout }}"
