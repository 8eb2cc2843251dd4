---
# Show every certificate with the days that are left, and renew those of the control planes that expire within
# kube_renew_days. Also works after all of them have expired.

- name: Check the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: renew_certs

- name: Look at the hosts
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain
    __looked_at: ~^(kube_control_plane|kube_node|load_balancer)$

- name: Report the certificates
  hosts: kube_control_plane:kube_node
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Show the certificates
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: report

# One at a time: static pods restart, also etcd, and the others must be healthy meanwhile. Control planes with expired
# certificates come first, because the others wait for a healthy etcd, which may need these members.
- name: Renew the certificates
  hosts: "{{ __control_planes | select('in', __expired) | list + __control_planes | select('in', __due) | list }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  vars:
    __control_planes: "{{ groups['kube_control_plane'] | default([]) }}"
    __expired: "{{ groups['quorum_renew_expired'] | default([]) }}"
    __due: "{{ groups['quorum_renew_due'] | default([]) }}"
  roles:
    - role: quorum.kubernetes.renew_certs

- name: Put API servers back into the load balancers
  ansible.builtin.import_playbook: steps/balance.yml

# If all certificates had expired, etcd has its quorum only now.
- name: Wait for the API server
  hosts: quorum_first
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Wait until it answers
      ansible.builtin.import_role:
        name: quorum.kubernetes.renew_certs
        tasks_from: answer

- name: Hand the cluster over
  ansible.builtin.import_playbook: steps/handover.yml

- name: Let others run again
  ansible.builtin.import_playbook: steps/unlock.yml
