---
# Remove nodes from a living cluster, healthy or dead, workers or control planes:
#   ansible-playbook quorum.kubernetes.remove_node -e kube_remove_hosts=w3,cp2
# They stay in the inventory until this is done. Run it again after an interruption.

- name: Check the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: remove_node

- name: Check the names of the hosts
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the names of the hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: check
      vars:
        remove_node_nodes: "{{ (groups['kube_control_plane'] | default([]) + groups['kube_node'] | default([])) | unique }}"

# Dead hosts are removed too, so they need not answer.
- name: Look at the hosts, of which some may be dead
  hosts: ~^(kube_control_plane|kube_node|load_balancer)$
  gather_facts: false
  become: true
  ignore_unreachable: true
  tasks:
    - name: Ask every host
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
      vars:
        preflight_purpose: maintain
    - name: Find the control planes that stay
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: speaker

- name: Plan the removal
  hosts: kube_control_plane
  gather_facts: false
  become: true
  ignore_unreachable: true
  any_errors_fatal: true
  vars:
    remove_node_speakers: "{{ groups['quorum_speaker'] | default([]) }}"
    remove_node_local_etcd: "{{ not quorum_plan.etcd.external | default(groups['etcd'] | default([]) | length > 0) }}"
  tasks:
    - name: Plan the removal of all hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: plan

- name: Sort the hosts to remove
  hosts: "{{ kube_remove_hosts | default([], true) }}"
  gather_facts: false
  tasks:
    - name: Group the hosts by the kind of their removal
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: sort
      vars:
        remove_node_speakers: "{{ groups['quorum_speaker'] }}"

# One at a time, so that pods find room on the other nodes. Dead control planes go before healthy ones, because they count
# against etcd's quorum.
- name: Remove the workers and the dead control planes
  hosts: "{{ groups['quorum_remove_worker'] | default([]) + groups['quorum_remove_dead_control_plane'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  vars: &remove
    remove_node_speakers: "{{ groups['quorum_speaker'] }}"
    remove_node_load_balancers: "{{ hostvars[groups['quorum_speaker'][0]].quorum_plan.load_balancer.hosts }}"
    remove_node_local_etcd: "{{ not hostvars[groups['quorum_speaker'][0]].quorum_plan.etcd.external }}"
  roles:
    - role: quorum.kubernetes.remove_node

# One at a time: etcd must be healthy before the next member leaves.
- name: Remove the control planes
  hosts: "{{ groups['quorum_remove_control_plane'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  vars: *remove
  roles:
    - role: quorum.kubernetes.remove_node

- name: Say what is left to do
  hosts: "{{ groups['quorum_speaker'] | default([]) | first | default([], true) }}"
  gather_facts: false
  become: true
  vars: *remove
  tasks:
    - name: Report
      ansible.builtin.import_role:
        name: quorum.kubernetes.remove_node
        tasks_from: report

# The first control plane of the plan has the lock, even if it was removed.
- name: Let others run again
  ansible.builtin.import_playbook: steps/unlock.yml
