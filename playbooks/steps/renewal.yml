---
# Install or remove the systemd timer that renews certificates.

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
