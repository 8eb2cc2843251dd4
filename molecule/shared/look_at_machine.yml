---
- name: Look at the machines before anything is done to them
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Ask which units failed
      ansible.builtin.command:
        argv: [systemctl, list-units, --failed, --plain, --no-legend]
      register: __failed
      changed_when: false  # it only asks

    - name: Insist on a machine without failed units, so that later ones are the cluster's
      ansible.builtin.assert:
        that: __failed.stdout | trim == ''
        fail_msg: "failed before the cluster: {{ __failed.stdout }}"

    - name: Ask which swap is on
      ansible.builtin.command:
        argv: [swapon, --noheadings, --show=NAME]
      register: __swap
      changed_when: false  # it only asks

    - name: Insist on a swap partition, which the node role then has to turn off
      ansible.builtin.assert:
        that: __swap.stdout | trim == '/dev/vda2'
        fail_msg: "swap is on: {{ __swap.stdout | default('none', true) }}"

    # cluster.yml installs chrony, whose package keeps an existing file.
    - name: Keep chrony from polling public time servers
      quorum.kubernetes.host_config:
        files:
          - path: /etc/chrony/chrony.conf
            content: |
              driftfile /var/lib/chrony/chrony.drift
