---
# Runs etcd on dedicated hosts. These plays are skipped unless the inventory has the group etcd.

# This play also runs on the control planes, to issue the API server's etcd client certificate.
- name: Prepare etcd
  hosts: quorum_etcd
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &plan
    etcd_version: "{{ quorum_plan.etcd.version }}"
    etcd_members: "{{ quorum_plan.etcd.members }}"
  tasks:
    - name: Install etcd and issue its certificates
      ansible.builtin.include_role:
        name: quorum.kubernetes.etcd

# One at a time: etcd accepts only one learner.
- name: Add new etcd members
  hosts: quorum_etcd_join
  gather_facts: false
  become: true
  vars: *plan
  serial: 1
  tasks:
    - name: Join etcd
      ansible.builtin.include_role:
        name: quorum.kubernetes.etcd
        tasks_from: join

# One at a time: the other members must be healthy during a restart.
- name: Restart changed etcd members
  hosts: quorum_etcd_restart
  gather_facts: false
  become: true
  vars: *plan
  serial: 1
  tasks:
    - name: Restart etcd
      ansible.builtin.include_role:
        name: quorum.kubernetes.etcd
        tasks_from: restart
      when: not quorum_plan.repair_only

- name: Wait for etcd
  hosts: quorum_etcd_first
  gather_facts: false
  become: true
  vars: *plan
  tasks:
    - name: Wait until etcd is healthy
      ansible.builtin.include_role:
        name: quorum.kubernetes.etcd
        tasks_from: gate  # the health check
      vars:
        # Only an interrupted kubeadm init may have stored a node. No node has an empty name.
        etcd_only_nodes: >-
          {{ [] if quorum_plan.initialized or __is_restored | default(false)
             else [''] if quorum_plan.is_new else [quorum_plan.hosts[quorum_plan.first_control_plane].node_name] }}
