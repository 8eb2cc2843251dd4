---
- name: Fetch etcd | Pull the patch release that etcd requires first
  quorum.kubernetes.kubeadm_etcd_version:
    tag: "{{ quorum_plan.etcd_upgrade.intermediate_tag }}"
    part: image
    intermediate: "{{ not __upgrade_route }}"  # a route does not continue without it
  register: __upgrade_etcd_pull
  when: __upgrade_has_intermediate and inventory_hostname in quorum_plan.etcd_upgrade.intermediate_hosts

- name: Fetch etcd | Pull the new version
  quorum.kubernetes.kubeadm_etcd_version:
    tag: "{{ quorum_plan.etcd_upgrade.tag }}"
    part: image
  when: inventory_hostname in quorum_plan.etcd_upgrade.hosts
