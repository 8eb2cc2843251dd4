---
# Upgrade a living cluster to the next patch or minor version: set kube_version, look at the plan, then run it.
#   ansible-playbook quorum.kubernetes.upgrade --tags plan
#   ansible-playbook quorum.kubernetes.upgrade
# Run it again after an interruption. It continues where it was.

- name: Check the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __confirmations: [kube_overwrite_manual_changes]
  tags: [plan]

- name: Look at the hosts
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: upgrade
  tags: [plan]

- name: Plan the upgrade
  hosts: quorum_first
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [plan]
  tasks:
    - name: Show what is left to do
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: plan
      vars:
        upgrade_hosts: "{{ dict(__nodes | zip(__nodes | map('extract', quorum_plan.hosts, 'node_name'))) }}"
        __nodes: >-
          {{ (groups['kube_control_plane'] + groups['kube_node'] | default([]) | select('in', groups['quorum_planned']) | list)
             | unique }}

- name: Sort the hosts
  hosts: kube_control_plane:kube_node
  gather_facts: false
  tags: [plan]
  tasks:
    - name: Group the hosts by what is left to do
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: group

# Before the upgrade, so that no host waits for downloads while it is out of service. Control planes one at a time, because
# etcd needs the disk that unpacking uses. Then all workers at once.
- name: Fetch packages and images
  hosts: "{{ __control_planes + groups['quorum_upgrade_worker'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ [1] * __control_planes | length + ['100%'] }}"
  vars:
    __control_planes: "{{ groups['quorum_upgrade_control_plane'] | default([]) }}"
  tasks:
    - name: Fetch what this host needs
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: fetch

- name: Take a snapshot of etcd
  hosts: "{{ groups['quorum_first'] | default([]) if groups['quorum_upgrade_control_plane'] | default([]) else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Take it and verify it
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

# One at a time: its API server and its etcd member stop, and the others must be healthy meanwhile.
- name: Upgrade the control planes
  hosts: "{{ groups['kube_control_plane'] | default([]) | select('in', groups['quorum_upgrade_control_plane'] | default([])) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: Upgrade this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: control_plane

# In batches, so that the pods of drained workers find room on the others.
- name: Upgrade the workers
  hosts: "{{ groups['kube_node'] | default([]) | select('in', groups['quorum_upgrade_worker'] | default([])) }}"
  gather_facts: false
  become: true
  serial: "{{ hostvars[groups['kube_control_plane'][0]].kube_upgrade_batch | default(1) }}"
  roles:
    - role: quorum.kubernetes.upgrade

- name: Put API servers back into the load balancers
  ansible.builtin.import_playbook: steps/balance.yml

- name: Save etcd at set times
  ansible.builtin.import_playbook: steps/snapshots.yml

- name: Hand the cluster over
  ansible.builtin.import_playbook: steps/handover.yml

- name: Upgrade the add-ons
  ansible.builtin.import_playbook: steps/addons.yml
  vars:
    __has_cluster: true

- name: Let others run again
  ansible.builtin.import_playbook: steps/unlock.yml
  tags: [plan]
