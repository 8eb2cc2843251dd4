---
# Waits until the cluster is healthy, and then does what needs a healthy cluster.

- name: Finalize the cluster
  ansible.builtin.import_playbook: handover.yml

- name: Install and remove add-ons
  ansible.builtin.import_playbook: addons.yml

# This runs late, when old endpoints and removed add-ons no longer use their ports.
- name: Remove obsolete firewall rules
  hosts: quorum_firewall_prune
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the added rules that the cluster no longer needs
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: firewall
      vars:
        __host_firewall_state: pruned

# Runs when the cluster is healthy and all API servers have restarted with the key.
- name: Encrypt or decrypt Secrets
  hosts: quorum_encryption
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Switch the provider and rewrite the Secrets
      ansible.builtin.include_role:
        name: quorum.kubernetes.security

# After the encryption, so that the first snapshot has no unencrypted Secrets.
- name: Schedule etcd snapshots
  ansible.builtin.import_playbook: snapshots.yml

# One at a time, so that a failed hook stops the run before the next node.
- name: Run the hooks of new nodes
  hosts: quorum_join_hooks
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Run the pending hooks
      ansible.builtin.include_role:
        name: quorum.kubernetes.hooks
        tasks_from: after_join
        public: true  # roles that a hook calls may read its variables

- name: Wait for the workloads of the rejoined nodes
  hosts: quorum_rejoin_disturbs_pods
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: recover
