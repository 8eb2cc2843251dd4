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
  hosts: quorum_adopt_checked
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Run the checks of the adoption
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: check

- name: Acquire the cluster lock
  hosts: quorum_adopt_hosts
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
         if groups['quorum_adopt_unfinished'] | default([]) or groups['quorum_adopt_backup'] | default([]) else [] }}

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

- name: Back up the cluster
  ansible.builtin.import_playbook: steps/backup.yml
  when: groups['quorum_adopt_backup'] | length > 0

- name: Download what the adoption needs
  hosts: quorum_adopt_unfinished
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: prepare

    - name: Split the nodes into batches
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: adoption

# A node that fails is rolled back.
- name: Switch the nodes to packages
  hosts: quorum_adopt_nodes
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_adopt_nodes') }}"
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_adopt_nodes
      rollout_role: quorum.kubernetes.adopt
      rollout_tasks: node

- name: Prepare external etcd
  hosts: quorum_adopt_external_etcd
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
  hosts: quorum_adopt_etcd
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
  hosts: quorum_adopt_control_planes
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Regenerate the static pods
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: control_plane

- name: Store the new configuration
  hosts: quorum_adopt_unfinished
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
    __required_group: quorum_adopt_hosts
    __queried_hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer|etcd)$' if groups['quorum_adopt_hosts'] | default([]) else [] }}"
  when: groups['quorum_adopt_hosts'] | length > 0

# In batches, because a worker has no API on localhost for a few seconds.
- name: Replace nginx-proxy
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    __batches: >-
      {{ groups['quorum_adopt_proxy'] | quorum.kubernetes.worker_batches(hostvars[groups['quorum_planned'][0]].quorum_plan)
         if groups['quorum_adopt_proxy'] | default([]) else [] }}
  tasks:
    - name: Hand its port over to haproxy
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: proxy

# The first backup has kubespray's configuration, which does not fit the hosts any more.
- name: Back up the adopted cluster
  ansible.builtin.import_playbook: steps/backup.yml
  when: groups['quorum_adopt_second_backup'] | length > 0

- name: Clean up
  hosts: quorum_adopt_hosts
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Delete what is left of kubespray
      ansible.builtin.import_role:
        name: quorum.kubernetes.adopt
        tasks_from: clean

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
