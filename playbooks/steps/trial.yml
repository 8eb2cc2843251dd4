---
# Start an upgrade trial, roll it back, or record its commit. In any other upgrade these plays have no hosts.

# One at a time, because unpacking competes with etcd for disk I/O.
- name: Download the images for the trial or its rollback
  hosts: quorum_trial
  gather_facts: false
  become: true
  serial: 1
  tags: [download]
  tasks:
    - name: Prepare this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_fetch

- name: Take an etcd snapshot before the trial
  hosts: quorum_trial_snapshot
  gather_facts: false
  become: true
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

# The plan lists broken control planes first.
- name: Start or roll back the trial
  hosts: quorum_trial
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_trial
      rollout_role: quorum.kubernetes.upgrade
      rollout_tasks: trial

- name: Report the state of the trial
  hosts: quorum_trial[-1]
  gather_facts: false
  tasks:
    - name: Show the result
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_result

- name: Commit the trial
  hosts: quorum_trial_commit
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Record the commit
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_commit
