---
# Build a cluster, apply changed settings, add nodes. It can be run again at any time and only does what is missing.
#   ansible-playbook quorum.kubernetes.cluster --tags inventory     checks the inventory alone

- name: Check the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_confirm_endpoint, kube_confirm_rejoin, kube_overwrite_manual_changes]
  tags: [inventory]

- name: Look at the hosts
  ansible.builtin.import_playbook: steps/hosts.yml

- name: Restore deleted objects of kubeadm
  ansible.builtin.import_playbook: steps/repair.yml

- name: Prepare packages, kernel, container runtime and load balancers
  ansible.builtin.import_playbook: steps/prepare.yml

- name: Let kubelets get certificates that add-ons can check
  ansible.builtin.import_playbook: steps/kubelet_certificates.yml

- name: Build and change external etcd
  ansible.builtin.import_playbook: steps/external_etcd.yml

- name: Put API servers back that an interrupted run took out of the load balancers
  ansible.builtin.import_playbook: steps/balance.yml

- name: Change living nodes, and the endpoint if it moves
  ansible.builtin.import_playbook: steps/changes.yml

- name: Initialise the first control plane
  hosts: "{{ groups['quorum_init'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &api
    control_plane_first: "{{ quorum_plan.first_control_plane }}"
    control_plane_endpoint: "{{ quorum_plan.endpoint }}"
    control_plane_documents: "{{ quorum_host.documents }}"
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: init

# Right after init, so that nodes become Ready as soon as they join.
- name: Install the pod network
  hosts: "{{ groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.network
      when: not ansible_check_mode or quorum_plan.can_check_cluster

# All at once, for there is nothing to lose yet. Only the members of etcd are added one after the other.
- name: Join the other nodes of a new cluster
  hosts: "{{ groups['quorum_join_together'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *api
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: join_control_plane

# Copying the data of a living cluster may take minutes. Each waits until etcd is healthy with the one before.
# A host whose old member or learner is left comes first, because etcd is not healthy with that.
- name: Join the other control planes
  hosts: >-
    {{ (groups['quorum_replaced'] | default([]) + groups['quorum_join_control_plane'] | default([])) | unique
       | reject('in', groups['quorum_join_together'] | default([])) }}
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *api
  serial: 1
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: join_control_plane

- name: Join the workers
  hosts: "{{ groups['quorum_join_worker'] | default([]) | difference(groups['quorum_join_together'] | default([])) | sort }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.worker
      worker_documents: "{{ quorum_host.documents }}"

- name: Serve no former endpoint any more
  ansible.builtin.import_playbook: steps/old_endpoint.yml

- name: Save etcd at set times
  ansible.builtin.import_playbook: steps/snapshots.yml

- name: Hand the cluster over
  ansible.builtin.import_playbook: steps/handover.yml

- name: Install and remove add-ons
  ansible.builtin.import_playbook: steps/addons.yml

- name: Let others run again
  ansible.builtin.import_playbook: steps/unlock.yml
