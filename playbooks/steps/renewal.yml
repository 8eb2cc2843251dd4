---
# Install or remove the systemd timer that renews certificates, and renew those that are due.

- name: Schedule certificate renewal
  hosts: "{{ groups['quorum_renewal_timer'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install or remove the renewal timer
      ansible.builtin.include_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: schedule

# One at a time: the static pods restart, including etcd.
- name: Renew the certificates that are due
  hosts: "{{ hostvars[__due[0]].quorum_plan.restart_order | select('in', __due) | list if __due else [] }}"
  gather_facts: false
  become: true
  serial: 1
  vars:
    __due: "{{ groups['quorum_renew_planned'] | default([]) }}"
    __renew_certs_only_signable: true
  tasks:
    - name: Read the certificates
      ansible.builtin.include_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: report

    # An earlier step or the timer may have renewed them since the plan was made.
    - name: Renew them
      ansible.builtin.include_role:
        name: quorum.kubernetes.renew_certs
      when: (__renew_certs_report.renew + __renew_certs_report.restart) | length > 0
