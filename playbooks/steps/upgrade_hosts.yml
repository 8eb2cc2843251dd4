---
# Upgrades etcd and the nodes to one version, as upgrade_plan.yml has planned it.

# Download in advance, so that no host waits for downloads while it is out of service.
- name: Download packages and images
  hosts: "{{ __control_planes + __workers + groups['quorum_upgrade_kubeadm'] | default([]) if __is_due | default(true) else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &pending
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __work: "{{ hostvars[__plan.first_control_plane].__upgrade_plan | default({}) if __plan and __is_due | default(true) else {} }}"
    __control_planes: "{{ __work.control_planes | default([]) }}"
    __batches: "{{ __work.batches | default([]) }}"
    __workers: "{{ __batches | flatten }}"
  tasks:
    - name: Download the packages and images of the new version
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: fetch

- name: Take an etcd snapshot
  hosts: "{{ groups['quorum_first'][:1] if __control_planes else [] }}"
  vars: *pending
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
  hosts: "{{ __control_planes }}"
  vars: *pending
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: deadline
      vars:
        __later_hosts: "{{ __workers }}"
      when:
        - quorum_plan.stop | length > 0
        - inventory_hostname not in quorum_plan.upgrade.interrupted and 'uncordon' not in __work.hosts[inventory_hostname].changes

    - name: Upgrade this control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: control_plane

- name: Finish the committed trial
  hosts: "{{ groups['kube_control_plane'] if __plan.upgrade.action | default('') == 'commit' and __is_due | default(true) else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *pending
  tasks:
    - name: Remove the record of the trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_finish

# Workers are upgraded in batches, so that the pods of drained workers fit on the others. Those still cordoned go first.
- name: Upgrade the workers
  hosts: "{{ __workers }}"
  gather_facts: false
  become: true
  serial: "{{ __batches | map('length') }}"
  vars: *pending
  tasks:
    - name: Upgrade this batch
      ansible.builtin.import_role:
        name: quorum.kubernetes.maintenance
        tasks_from: batch
      vars:
        __maintenance_role: quorum.kubernetes.upgrade
        __maintenance_is_resumed: "{{ __work.hosts[inventory_hostname].resumed }}"
