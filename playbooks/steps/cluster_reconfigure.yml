---
# Applies changed settings to existing nodes, before new ones join.

- name: Re-enable API servers that an interrupted run disabled in the load balancers
  ansible.builtin.import_playbook: enable_api_servers.yml

- name: Plan the changes of the kubelets
  hosts: quorum_change_plan
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Split the workers into batches
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: changes

# A canary worker goes first. If API servers are about to verify kubelet certificates, all other nodes follow.
- name: Try new kubelet settings
  hosts: quorum_change_kubelet
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_change_kubelet') }}"
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_change_kubelet
      rollout_role: "quorum.kubernetes.{{ 'worker' if quorum_host.action == 'change_worker' else 'control_plane' }}"
      rollout_tasks: kubelet

# One at a time: the static pods restart, including etcd, and the other control planes must stay healthy.
- name: Reconfigure existing control planes
  hosts: quorum_change_control_plane
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_change_control_plane
      rollout_role: quorum.kubernetes.control_plane
      rollout_tasks: change

# The ConfigMaps are updated after the control planes, which need the old values to detect removed settings.
# They are updated before new nodes join, because kubeadm join reads them.
- name: Store the configuration in the cluster
  hosts: quorum_change_stored
  gather_facts: false
  become: true
  tasks:
    - name: Update kubeadm's ConfigMaps
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: keep
      vars:
        control_plane_documents: "{{ quorum_plan.configuration }}"

# Runs after all control planes have new certificates, because any of them may serve the endpoint.
- name: Point the control planes' kubeconfigs at the endpoint
  hosts: quorum_move_control_plane
  gather_facts: false
  become: true
  serial: 1
  vars:
    control_plane_documents: "{{ quorum_plan.configuration }}"
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_move_control_plane
      rollout_role: quorum.kubernetes.control_plane
      rollout_tasks: move

# Workers are changed in batches, so that a setting that breaks a kubelet stops the run before it reaches all workers.
- name: Reconfigure existing workers
  hosts: quorum_change_worker
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_change_worker') }}"
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_change_worker
      rollout_role: quorum.kubernetes.worker
      rollout_tasks: change
