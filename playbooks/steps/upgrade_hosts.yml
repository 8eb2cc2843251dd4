---
# Upgrades etcd and the nodes to one version, as upgrade_plan.yml has planned it.

# Download in advance, so that no host waits for downloads while it is out of service.
- name: Download packages and images
  hosts: quorum_upgrade_download
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Download the packages and images of the new version
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: fetch

- name: Take an etcd snapshot
  hosts: quorum_upgrade_snapshot
  gather_facts: false
  become: true
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

- name: Upgrade stacked etcd
  ansible.builtin.import_playbook: stacked_etcd.yml

# One at a time: the API server and the etcd member restart, and the other control planes must stay healthy.
- name: Upgrade the control planes
  hosts: quorum_upgrade_control_plane
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_upgrade_control_plane
      rollout_role: quorum.kubernetes.upgrade
      rollout_tasks: control_plane

- name: Finish the committed trial
  hosts: quorum_trial_finish
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the record of the trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_finish

# Workers are upgraded in batches, so that the pods of drained workers fit on the others. Those still cordoned go first.
- name: Upgrade the workers
  hosts: quorum_upgrade_worker
  gather_facts: false
  become: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_upgrade_worker') }}"
  tasks:
    - name: Process this batch
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: batch
      vars:
        rollout_step: quorum_upgrade_worker
        rollout_role: quorum.kubernetes.upgrade
