---
# Everything before the first node is upgraded. A trial and its rollback happen here.

- name: Transfer the bundle
  ansible.builtin.import_playbook: bundle.yml
  tags: [download]

- name: Start, roll back or commit a trial
  ansible.builtin.import_playbook: trial.yml

- name: Open the firewalls
  ansible.builtin.import_playbook: firewall.yml
  when: quorum_plan.upgrade.action not in ['trial', 'rollback']

- name: Verify the control planes of an interrupted run
  hosts: quorum_upgrade_interrupted
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Verify this control plane, or roll it back
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: recover

- name: Store the settings that were corrected after a failure
  hosts: quorum_upgrade_corrections
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Update kubeadm's ConfigMaps
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: corrections
      run_once: true
