---
- name: Route | Apply the DNS settings
  ansible.builtin.include_role:
    name: quorum.kubernetes.cluster_dns
  when: "'quorum_dns' in quorum_host.groups"

- name: Route | Wait until the cluster is healthy
  ansible.builtin.include_role:
    name: quorum.kubernetes.handover

- name: Route | Wait for the workloads
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
