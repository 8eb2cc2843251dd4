---
- name: Prepare the nodes for Calico's tests
  hosts: all
  gather_facts: false
  become: true
  tasks:
    # Calico's default detection picks the last interface. This one has the same addresses on all nodes, and leads nowhere.
    - name: Add a misleading interface
      ansible.builtin.command:
        cmd: ip -batch -
        stdin: |
          link add storage0 type veth peer name storage1
          address add 192.0.2.15/24 dev storage0
          address add 2001:db8::15/64 dev storage0 nodad
          link set storage0 up
          link set storage1 up
        creates: /sys/class/net/storage0
