---
- name: Inspect the machines before the installation
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: List failed units
      ansible.builtin.command:
        argv: [systemctl, list-units, --failed, --plain, --no-legend]
      register: __failed
      changed_when: false  # read-only

    - name: Assert that no unit has failed before the installation
      ansible.builtin.assert:
        that: __failed.stdout | trim == ''
        fail_msg: "failed before the cluster: {{ __failed.stdout }}"

    - name: List active swap
      ansible.builtin.command:
        argv: [swapon, --noheadings, --show=NAME]
      register: __swap
      changed_when: false  # read-only

    - name: Assert that there is a swap partition for the node role to disable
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
