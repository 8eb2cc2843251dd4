---
- name: External etcd | Copy kubespray's CA
  quorum.kubernetes.adoption_step:
    step: etcd_ca
    signs: "{{ inventory_hostname == quorum_plan.etcd.members | map(attribute='host') | min }}"
    timeout: "{{ adopt_timeout }}"

- name: External etcd | Issue certificates, and write the configuration beside kubespray's
  ansible.builtin.include_role:
    name: quorum.kubernetes.etcd
    tasks_from: "{{ __adopt_step }}"
  loop: [certificates, configure]
  loop_control: {loop_var: __adopt_step}
  vars:
    __etcd_unit_path: /var/lib/quorum/adoption/etcd.service
