---
# Take over a running cluster that kubeadm or kubespray built. hosts.ini lists the machines, and needs no groups:
#   ansible-playbook -i hosts.ini quorum.kubernetes.adopt --check     reports, writes a new inventory, and checks it
#   ansible-playbook -i DIRECTORY-quorum/hosts.yml quorum.kubernetes.adopt
# A plain kubeadm cluster needs only the backup and cluster.yml. The other plays convert kubespray's layout.
# If it is interrupted, run it again. It resumes where it stopped.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __is_new_inventory: "{{ adopt_inventory | default(false) }}"
    __operation: "{{ 'adopt' if __is_new_inventory | bool else 'survey' }}"
    __warnings: false  # cluster.yml prints them

- name: Inspect the cluster
  hosts: "{{ '~^(kube_control_plane|kube_node|etcd)$' if groups['kube_control_plane'] | default([]) else 'all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.adopt

# Only in check mode, in which the later plays have no hosts.
- name: Check the hosts
  hosts: "{{ groups['quorum_adopt_checked'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Run the checks of the adoption
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: check

- name: Acquire the cluster lock
  hosts: "{{ groups['quorum_adopt_hosts'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    preflight_control_planes: "{{ groups['kube_control_plane'] }}"
  tasks:
    - name: Acquire the lock and roll back an unfinished step
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: recover

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain
    __required_group: quorum_adopt_hosts
    __queried_hosts: >-
      {{ '~^(kube_control_plane|kube_node|load_balancer|etcd)$'
         if 'quorum_adopt_unfinished' in groups or 'quorum_adopt_backup' in groups else [] }}

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Back up the cluster
  ansible.builtin.import_playbook: steps/backup.yml
  vars:
    __skip_backup: "{{ 'quorum_adopt_backup' not in groups }}"

- name: Download what the adoption needs
  hosts: "{{ groups['quorum_adopt_unfinished'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: prepare

- name: Plan the batches of kubelet restarts
  ansible.builtin.import_playbook: steps/restart_batches.yml
  vars:
    __restarting: "{{ groups['quorum_adopt_in_batches'] | default([]) }}"

# One worker goes first, then each control plane, then the other workers in batches. A node that fails is rolled back.
- name: Switch the nodes to packages
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __one_by_one: "{{ groups['quorum_adopt_one_by_one'] | default([]) }}"
    __plan: &plan "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __hosts: "{{ __one_by_one + groups['quorum_adopt_in_batches'] | default([]) }}"
    __apart: "{{ hostvars[(groups['quorum_first'] | default(['localhost']))[0]].__maintenance_apart | default([]) }}"
    __batches: "{{ __hosts | quorum.kubernetes.worker_batches(__plan, __one_by_one | length, apart=__apart) }}"
    __maintenance_restarted: "{{ ansible_play_batch | select('in', groups['quorum_restart_disturbs_pods'] | default([])) }}"
  tasks:
    - name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: before_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

    - name: Switch the node
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: node

    - name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: after_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

- name: Prepare external etcd
  hosts: "{{ groups['etcd'] + groups['kube_control_plane'] if 'quorum_adopt_etcd' in groups and groups['etcd'] | default([]) else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Issue the certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: external_etcd

# One at a time: the other members must be healthy. Meanwhile each API server still uses all of them.
- name: Take over etcd
  hosts: "{{ groups['quorum_adopt_etcd'] | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Restart the member
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: etcd

# One at a time: another API server must be ready.
- name: Take over the control planes
  hosts: "{{ groups['quorum_adopt_control_planes'] | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Regenerate the static pods
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: control_plane

- name: Store the new configuration
  hosts: "{{ groups['quorum_adopt_unfinished'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Replace kubeadm's ConfigMaps
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: store

- name: Apply the inventory and move the API endpoint
  ansible.builtin.import_playbook: cluster.yml
  vars:
    __keeps_lock: true
    __required_group: quorum_adopt_hosts
    __queried_hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer|etcd)$' if 'quorum_adopt_hosts' in groups else [] }}"
  when: "'quorum_adopt_hosts' in groups"

# In batches, because a worker has no API on localhost for a few seconds.
- name: Replace nginx-proxy
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __plan: *plan
    __batches: "{{ groups['quorum_adopt_proxy'] | default([]) | quorum.kubernetes.worker_batches(__plan) }}"
  tasks:
    - name: Hand its port over to haproxy
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: proxy

# The first backup has kubespray's configuration, which does not fit the hosts any more.
- name: Back up the adopted cluster
  ansible.builtin.import_playbook: steps/backup.yml
  vars:
    __skip_backup: "{{ 'quorum_adopt_second_backup' not in groups }}"

- name: Clean up
  hosts: "{{ groups['quorum_adopt_hosts'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Delete what is left of kubespray
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: clean

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml
