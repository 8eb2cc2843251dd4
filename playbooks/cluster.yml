---
# Build a cluster, apply changed settings, add nodes. It can be run again at any time and only does what is missing.
#   ansible-playbook quorum.kubernetes.cluster --tags inventory     only validates the inventory
# During an unfinished upgrade or key rotation it only repairs hosts (plugin_utils/_plan/state.py).
#
# Steps that most runs skip use include_role, because Ansible loads an imported role even for a play without hosts.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_confirm_endpoint, kube_confirm_rejoin, kube_overwrite_manual_changes, kube_rebuild_hosts]
  tags: [inventory]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Try a new image repository
  ansible.builtin.import_playbook: steps/image_repository.yml

- name: Install private CA certificates
  ansible.builtin.import_playbook: steps/trust.yml

- name: Check the package repositories
  ansible.builtin.import_playbook: steps/repositories.yml

- name: Open the firewalls
  ansible.builtin.import_playbook: steps/firewall.yml

- name: Rebuild damaged nodes, and restore deleted kubeadm objects
  ansible.builtin.import_playbook: steps/repair.yml

- name: Check running pods against a new Pod Security level
  ansible.builtin.import_playbook: steps/pod_security.yml

- name: Prepare packages, kernel, container runtime and load balancers
  ansible.builtin.import_playbook: steps/prepare.yml

- name: Set up approval of kubelet serving certificates
  ansible.builtin.import_playbook: steps/kubelet_certificates.yml

- name: Give joining hosts the keys of an unfinished rotation
  ansible.builtin.import_playbook: steps/rotation_join.yml
  vars:
    __rotate_step: admit

- name: Install and configure external etcd
  ansible.builtin.import_playbook: steps/external_etcd.yml

- name: Distribute the encryption key and the files of new control planes
  ansible.builtin.import_playbook: steps/control_plane_files.yml

- name: Re-enable API servers that an interrupted run disabled in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Reconfigure existing nodes and move the API endpoint
  ansible.builtin.import_playbook: steps/changes.yml

- name: Schedule the hooks of new nodes
  ansible.builtin.import_playbook: steps/before_join.yml

# A repair waits for no other node. Its own workloads are awaited when the cluster is complete.
- name: Record what the rejoining nodes provide
  hosts: &rejoining "{{ groups['quorum_rejoin_disturbs_pods'] | default([]) if not ansible_check_mode else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &repair
    __maintenance_restarted: "{{ ansible_play_batch }}"
    __maintenance_is_repair: true
  tasks:
    - name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: before_restart

- name: Initialize the first control plane
  hosts: "{{ groups['quorum_init'] | default([]) }}"
  gather_facts: false
  become: true
  vars: &api
    control_plane_first: "{{ quorum_plan.first_control_plane }}"
    control_plane_endpoint: "{{ quorum_plan.endpoint }}"
    control_plane_documents: "{{ quorum_host.documents }}"
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: init

- name: Finish a restore onto new control planes
  ansible.builtin.import_playbook: steps/finish_restore.yml
  vars:
    __phase: "{{ 'quorum_restore_finish_after_init' if __is_restored | default(false) else '' }}"

# The pod network is installed right after kubeadm init, so that nodes become Ready as soon as they join.
- name: Install the pod network
  hosts: "{{ groups['quorum_first'] | default([]) }}"
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.network
      when:
        - (not ansible_check_mode or quorum_plan.can_check_cluster) and not quorum_plan.repair_only
        - not (ansible_check_mode and __host_bundle.lacks_files | default(false))  # check mode has not transferred them

# These nodes join in parallel, because a new cluster has no data to protect. Their etcd members are still added one at a time.
- name: Join the other nodes of a new cluster
  hosts: "{{ groups['quorum_join_together'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *api
  roles:
    - role: quorum.kubernetes.control_plane
      control_plane_action: join_control_plane

# Control planes join one at a time: copying the etcd data may take minutes, and etcd must be healthy before the next member is added.
# A host with a stale etcd member or learner joins first, because etcd is unhealthy until that member is replaced.
- name: Join the other control planes
  hosts: >-
    {{ (groups['quorum_replaced'] | default([]) + groups['quorum_join_control_plane'] | default([])) | unique
       | reject('in', groups['quorum_join_together'] | default([])) }}
  gather_facts: false
  become: true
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

- name: Issue the certificates that joined hosts need for an unfinished rotation
  ansible.builtin.import_playbook: steps/rotation_join.yml
  vars:
    __rotate_step: enroll

- name: Remove the old API endpoint
  ansible.builtin.import_playbook: steps/old_endpoint.yml

- name: Schedule certificate renewal
  ansible.builtin.import_playbook: steps/renewal.yml

- name: Apply your own manifests
  ansible.builtin.import_playbook: steps/manifests.yml

- name: Configure cluster DNS
  ansible.builtin.import_playbook: steps/dns.yml

- name: Finalize the cluster
  ansible.builtin.import_playbook: steps/handover.yml

- name: Install and remove add-ons
  ansible.builtin.import_playbook: steps/addons.yml

- name: Remove obsolete firewall rules
  ansible.builtin.import_playbook: steps/firewall_prune.yml

- name: Turn encryption at rest on or off
  ansible.builtin.import_playbook: steps/encryption.yml

# After the encryption, so that the first snapshot has no unencrypted Secrets.
- name: Schedule etcd snapshots
  ansible.builtin.import_playbook: steps/snapshots.yml

- name: Run the hooks of new nodes
  ansible.builtin.import_playbook: steps/after_join.yml

- name: Wait for the workloads of the rejoined nodes
  hosts: *rejoining
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *repair
  tasks:
    - name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: after_restart

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml
  when: not __keeps_lock | default(false)

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
  vars:
    __expected_down: "{{ groups['all'] if __is_restored | default(false) else [] }}"  # restore.yml has not ended yet
