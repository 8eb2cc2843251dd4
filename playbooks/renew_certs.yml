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
  hosts: "{{ '~^(kube_control_plane|kube_node|etcd)$,&quorum_planned' if 'quorum_planned' in groups else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Show the certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: report

# cluster.yml renews these before they expire, but it needs a running API server.
- name: Renew expired certificates of external etcd
  hosts: "{{ __users | select('in', groups['quorum_planned']) | list if 'quorum_renew_etcd' in groups and __members else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __members: "{{ groups['etcd'] | default([]) }}"
    __users: "{{ __members + groups['kube_control_plane'] }}"
  tasks:
    - name: Renew etcd's certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.etcd
        tasks_from: renew

# With an expired certificate, a kubelet does not start, and neither do its static pods.
- name: Renew expired kubelet certificates of control planes
  hosts: "{{ groups['quorum_renew_kubelet'] | default([]) | select('in', groups['kube_control_plane'] | default([])) | list }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Renew the kubelet's certificate
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: kubelet

# Renewal restarts the static pods, including etcd, so it runs on one control plane at a time. Control planes with expired
# certificates come first: renewal on the others requires a healthy etcd, and etcd may need the expired members for quorum.
- name: Renew the certificates
  hosts: "{{ __control_planes | select('in', __expired) | list + __control_planes | select('in', __due) | list }}"
  gather_facts: false
  become: true
  serial: 1
  vars:
    __control_planes: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan.restart_order | default([]) }}"
    __expired: "{{ groups['quorum_renew_expired'] | default([]) }}"
    __due: "{{ groups['quorum_renew_due'] | default([]) }}"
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
  hosts: "{{ groups['quorum_renew_kubelet'] | default([]) | reject('in', groups['kube_control_plane'] | default([])) | list }}"
  gather_facts: false
  become: true
  tasks:
    - name: Renew the kubelet's certificate
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: kubelet

- name: Finalize the cluster
  ansible.builtin.import_playbook: steps/handover.yml

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
