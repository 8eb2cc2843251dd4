---
# Applies changed settings to existing nodes, before new ones join.
# A host stays in the groups of an earlier plan, so each play also checks its action in the current one.

- name: Plan the batches of kubelet restarts
  ansible.builtin.import_playbook: restart_batches.yml
  vars:
    __restarting: "{{ groups['quorum_change_disturbs_pods'] | default([]) }}"

# This play tests kubelet settings on a canary worker. Check mode skips it, because later plays show the same change.
# If API servers are about to verify kubelet certificates, the control planes follow one at a time, then the workers in batches.
- name: Try new kubelet settings
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __changing: "{{ groups['quorum_change_worker'] | default([]) + groups['quorum_change_control_plane'] | default([]) }}"
    __plan: &plan "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __hosts: >-
      {{ hostvars[__changing[0]].quorum_plan.kubelet_canary | select('in', __changing) if __changing and not ansible_check_mode else [] }}
    __one_by_one: "{{ 1 + groups['quorum_change_control_plane'] | default([]) | length }}"
    __apart: &apart "{{ hostvars[(groups['quorum_first'] | default(['localhost']))[0]].__maintenance_apart | default([]) }}"
    __batches: "{{ __hosts | quorum.kubernetes.worker_batches(__plan, __one_by_one, apart=__apart) }}"
    __maintenance_restarted: &restarted "{{ ansible_play_batch | select('in', groups['quorum_change_disturbs_pods'] | default([])) }}"
  tasks:
    - &record
      name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: before_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

    - name: Change the kubelet
      ansible.builtin.include_role:
        name: quorum.kubernetes.worker
        tasks_from: change
      vars:
        worker_documents: "{{ quorum_host.documents }}"
        __worker_part: kubelet
      when: quorum_host.action == 'change_worker'

    - name: Change the kubelet of a control plane
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: kubelet
      vars:
        control_plane_documents: "{{ quorum_host.documents }}"
      when: quorum_host.action == 'change_control_plane'

    - &wait
      name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: after_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

# One at a time: the static pods restart, including etcd, and the other control planes must stay healthy.
- name: Reconfigure existing control planes
  hosts: >-
    {{ hostvars[groups['quorum_change_control_plane'][0]].quorum_plan.change_order
       | select('in', groups['quorum_change_control_plane']) if groups['quorum_change_control_plane'] | default([]) else [] }}
  gather_facts: false
  become: true
  serial: 1
  vars:
    __maintenance_restarted: *restarted
  tasks:
    - *record

    - name: Apply the changed settings
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: change
      vars:
        control_plane_documents: "{{ quorum_host.documents }}"
      when: quorum_host.action == 'change_control_plane'

    - *wait

# The ConfigMaps are updated after the control planes, which need the old values to detect removed settings.
# They are updated before new nodes join, because kubeadm join reads them.
- name: Store the configuration in the cluster
  hosts: "{{ groups['quorum_first'] | default([]) if groups['quorum_change_control_plane'] | default([]) else [] }}"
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
  hosts: "{{ groups['quorum_move_control_plane'] | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  vars:
    __maintenance_restarted: "{{ ansible_play_batch | select('in', groups['quorum_restart_disturbs_pods'] | default([])) }}"
  tasks:
    - *record

    - name: Update the kubeconfigs
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: move
      vars:
        control_plane_documents: "{{ quorum_plan.configuration }}"

    - *wait

# Workers are changed in batches, so that a setting that breaks a kubelet stops the run before it reaches all workers.
- name: Reconfigure existing workers
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __plan: *plan
    __apart: *apart
    __batches: "{{ groups['quorum_change_worker'] | default([]) | quorum.kubernetes.worker_batches(__plan, apart=__apart) }}"
    __maintenance_restarted: *restarted
  tasks:
    - *record

    - name: Change the kubelet
      ansible.builtin.include_role:
        name: quorum.kubernetes.worker
        tasks_from: change
      vars:
        worker_documents: "{{ quorum_host.documents }}"
      when: quorum_host.action == 'change_worker'

    - *wait
