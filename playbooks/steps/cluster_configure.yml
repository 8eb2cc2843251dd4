---
# Settings that need all nodes, and that the final health check depends on.

# After an endpoint change, the load balancers serve both API endpoints. Remove the old one now that all nodes use the new one.
- name: Remove the old API endpoint from the load balancers
  hosts: quorum_old_endpoint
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

# Install or remove the systemd timer that renews certificates, and renew those that are due.
- name: Schedule certificate renewal
  hosts: quorum_renewal_timer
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
  hosts: quorum_renew_planned
  gather_facts: false
  become: true
  serial: 1
  vars:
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

# Runs after the joins, because webhooks need nodes, and before the final health check, which may need a cloud controller.
# The pods of the manifests may select labels, must respect taints, and are rejected without their RuntimeClass.
- name: Prepare the nodes for your own manifests
  hosts: quorum_manifests
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Set labels, taints and RuntimeClasses
      ansible.builtin.include_role:
        name: quorum.kubernetes.handover
        tasks_from: nodes
      when: not ansible_check_mode  # the final step reports them

- name: Apply your own manifests
  hosts: quorum_manifests
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Apply the manifests
      ansible.builtin.include_role:
        name: quorum.kubernetes.manifests
      when: not ansible_check_mode or quorum_plan.can_check_cluster

- name: Configure cluster DNS
  ansible.builtin.import_playbook: dns.yml
