---
# Initializes the cluster, and joins the hosts that are not part of it.

- name: Schedule the hooks of new nodes
  hosts: quorum_join_hooks
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Record the pending hooks
      ansible.builtin.include_role:
        name: quorum.kubernetes.hooks
        tasks_from: before_join

# A repair waits for no other node. Its own workloads are awaited when the cluster is complete.
- name: Record what the rejoining nodes provide
  hosts: quorum_rejoin_disturbs_pods
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: gate
      vars:
        __rollout_is_repair: true

- name: Initialize the first control plane
  hosts: quorum_init
  gather_facts: false
  become: true
  vars: &api
    control_plane_first: "{{ quorum_plan.first_control_plane }}"
    control_plane_endpoint: "{{ quorum_plan.endpoint }}"
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: init

- name: Finish a restore onto new control planes
  hosts: quorum_restore_finish_after_init
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Reconcile the Node objects, and allow the other playbooks again
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: finish

# The pod network is installed right after kubeadm init, so that nodes become Ready as soon as they join.
- name: Install the pod network
  hosts: quorum_first
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.network
      when:
        - (not ansible_check_mode or quorum_plan.can_check_cluster) and not quorum_plan.repair_only
        - not (ansible_check_mode and __host_bundle.lacks_files | default(false))  # check mode has not transferred them

# These nodes join in parallel, because a new cluster has no data to protect. Their etcd members are still added one at a time.
- name: Join the other nodes of a new cluster
  hosts: quorum_join_together
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *api
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: join_control_plane

# Control planes join one at a time: copying the etcd data may take minutes, and etcd must be healthy before the next member is added.
- name: Join the other control planes
  hosts: quorum_join_control_plane
  gather_facts: false
  become: true
  vars: *api
  serial: 1
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: join_control_plane

- name: Join the workers
  hosts: quorum_join_worker
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.worker

- name: Issue the certificates that joined hosts need for an unfinished rotation
  hosts: quorum_rotation_enroll
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Store the keys of the rotation
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: join
      vars:
        __rotate_step: enroll
