---
# An interrupted run may have left an API server disabled in the load balancers.

- name: Re-enable API servers in the load balancers
  hosts: quorum_load_balancer
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Enable all API servers in haproxy
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer
        tasks_from: balance
