---
# After an endpoint change, the load balancers serve both API endpoints. Remove the old one now that all nodes use the new one.

- name: Remove the old API endpoint from the load balancers
  hosts: "{{ groups['quorum_old_endpoint'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Configure the load balancer for the new endpoint only
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer
      vars:
        load_balancer_before: {}  # keep no bind address or virtual IP of the old endpoint
      when: quorum_host.has_load_balancer

    - name: Stop haproxy and keepalived where they are no longer needed
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer
        tasks_from: absent
