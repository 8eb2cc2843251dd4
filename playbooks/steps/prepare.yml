---
# All hosts fetch packages and images at the same time, so that later steps do not wait for them. Where roles run on all
# hosts, Ansible does not check their arguments: that costs as much as a task, and modules check them too.
- name: Prepare the hosts
  hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer)$' if 'quorum_planned' in groups else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &load_balancer
    load_balancer_backends: "{{ quorum_plan.load_balancer.backends }}"
    load_balancer_port: "{{ quorum_plan.load_balancer.bind_port }}"
    load_balancer_vip: "{{ quorum_plan.load_balancer.vip if __load_balancer_vip else '' }}"
    load_balancer_address: "{{ quorum_host.node_ip }}"
  tasks:
    - name: Prepare packages, kernel, container runtime and haproxy
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        rolespec_validate: false
      vars:
        host_has_load_balancer: "{{ quorum_host.has_load_balancer and 'quorum_keepalived' not in group_names }}"

# Only when all else has succeeded. If one host had new settings and its peer the old ones, both might take the address.
- name: Prepare the load balancers that share an address with a node
  hosts: "{{ groups['quorum_keepalived'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *load_balancer
  roles:
    - role: quorum.kubernetes.load_balancer
