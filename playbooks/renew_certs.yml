---
# Show when each certificate expires, and renew the control plane certificates that expire within
# kube_renew_days. Also works after all of them have expired, including those of the kubelets and external etcd.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: renew_certs

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain

- name: Report the certificates
  hosts: ~^(kube_control_plane|kube_node|etcd)$,&quorum_planned
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Show the certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: report

    - name: Group the hosts by what has expired or is due
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: renewal

# cluster.yml renews these before they expire, but it needs a running API server.
- name: Renew expired certificates of external etcd
  hosts: quorum_renew_etcd
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Renew etcd's certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: renew

# With an expired certificate, a kubelet does not start, and neither do its static pods.
- name: Renew expired kubelet certificates of control planes
  hosts: quorum_renew_kubelet,&kube_control_plane
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Renew the kubelet's certificate
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: kubelet

# One at a time: the static pods restart, including etcd.
- name: Renew the certificates
  hosts: quorum_renew_control_plane
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.renew_certs

- name: Re-enable API servers in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

# If all certificates had expired, etcd has only just regained quorum and the API server may not be ready yet.
- name: Wait for the API server
  hosts: quorum_first
  gather_facts: false
  become: true
  tasks:
    - name: Wait until the API server responds
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: wait_for_api

# Workers come last, so that none of them can block the control plane. One that fails does not stop the others.
- name: Renew expired kubelet certificates of workers
  hosts: quorum_renew_kubelet,!kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Renew the kubelet's certificate
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: kubelet

- name: Finalize the cluster
  ansible.builtin.import_playbook: steps/handover.yml

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
