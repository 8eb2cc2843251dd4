---
# Start an upgrade trial, roll it back, or record its commit. In any other upgrade these plays have no hosts.
# The importing playbook sets `__upgrade` to the plan's section of that name.

# One at a time, because unpacking competes with etcd for disk I/O.
- name: Download the images for the trial or its rollback
  hosts: "{{ __upgrade.hosts | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Prepare this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_fetch

- name: Take an etcd snapshot before the trial
  hosts: "{{ groups['quorum_first'] if __upgrade.action | default('') == 'trial' and __upgrade.hosts else [] }}"
  gather_facts: false
  become: true
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

# The plan lists broken control planes first.
- name: Start or roll back the trial
  hosts: "{{ __upgrade.hosts | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: deadline
      when: quorum_plan.stop | length > 0 and __upgrade.action == 'trial'

    - name: Switch this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial

- name: Report the state of the trial
  hosts: "{{ (__upgrade.hosts | default([]))[-1:] }}"
  gather_facts: false
  tasks:
    - name: Show the result
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_result

- name: Commit the trial
  hosts: "{{ groups['kube_control_plane'] if __upgrade.action | default('') == 'commit' else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Record the commit
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_commit
