---
# Update the operating system packages and containerd on all hosts, and reboot those that need it:
#   ansible-playbook quorum.kubernetes.patch --check     lists the updates and reboots
#   ansible-playbook quorum.kubernetes.patch
# If it is interrupted, run it again. It resumes where it stopped.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: patch

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain
    __needs_all_servers: true

- name: Transfer the bundle
  ansible.builtin.import_playbook: steps/bundle.yml

# Download in advance, so that no host waits for downloads while it is out of service.
- name: Find and download updates
  hosts: quorum_planned
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Download the updates and show the plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.patch
        tasks_from: plan

# One at a time, because the others must stay healthy. Hosts that an interrupted run left out of service go first.
- name: Patch load balancers, etcd hosts and control planes
  hosts: quorum_patch_one_by_one
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_patch_one_by_one
      rollout_role: quorum.kubernetes.patch
      rollout_tasks: main

# Workers are patched in batches, so that the pods of drained workers fit on the others.
- name: Patch the workers
  hosts: quorum_patch_worker
  gather_facts: false
  become: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_patch_worker') }}"
  tasks:
    - name: Process this batch
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: batch
      vars:
        rollout_step: quorum_patch_worker
        rollout_role: quorum.kubernetes.patch

- name: Re-enable API servers in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Finalize the cluster
  ansible.builtin.import_playbook: steps/handover.yml

- name: End the patch run
  hosts: quorum_planned
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Release the hosts and the cluster lock
      ansible.builtin.import_role:
        name: quorum.kubernetes.patch
        tasks_from: end
