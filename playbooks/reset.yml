---
# Remove Kubernetes from all hosts of a cluster. All data is lost. The playbook asks for the cluster's name, or takes it from
# -e kube_confirm_reset=NAME. With --limit only those hosts are cleaned, and their Node objects stay.
# With -e kube_reset_packages=true the packages are removed too.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: reset
    __confirmations: [kube_confirm_reset, reset_confirm]

- name: Plan and confirm the reset
  hosts: ~^(kube_control_plane|kube_node|load_balancer|etcd)$
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &host_roles
    __control_planes: "{{ groups['kube_control_plane'] | default([]) }}"
    __etcd_hosts: "{{ groups['etcd'] | default([]) }}"
    __balancers: "{{ groups['load_balancer'] | default([]) }}"
    __is_node: "{{ inventory_hostname in __control_planes + (groups['kube_node'] | default([])) }}"
    __api_on_localhost: "{{ kube_api_on_localhost | default(false) }}"
    __has_local_haproxy: >-
      {{ not __balancers and not kube_api_endpoint | default('', true)
         and (__control_planes | length > 1 or __api_on_localhost | bool) }}
  tasks:
    - name: Identify the cluster
      ansible.builtin.import_role:
        name: quorum.kubernetes.reset
        tasks_from: plan
      vars:
        __reset_control_planes: "{{ __control_planes }}"
    - name: Acquire the cluster lock
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: lock
      vars:
        preflight_control_planes: >-
          {{ __control_planes | reject('in', ansible_play_hosts_all | reject('in', __reset_plan.hosts | default([])) | list) }}
    - name: Ask etcd for its members
      ansible.builtin.import_role:
        name: quorum.kubernetes.reset
        tasks_from: members
      vars:
        __reset_members: "{{ __etcd_hosts or __control_planes }}"
        __reset_own_node_name: "{{ kube_node_name | default(inventory_hostname, true) }}"
        __reset_node_names: "{{ __nodes + __nodes | map('extract', hostvars) | map(attribute='__reset_node_name', default='') | list }}"
        __nodes: "{{ __control_planes + groups['kube_node'] | default([]) }}"
        __reset_is_external: "{{ __etcd_hosts | length > 0 }}"
    - name: Approve the reset of all hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.reset
        tasks_from: approve
      vars:
        reset_node: "{{ __is_node }}"
        reset_leave_cluster: "{{ ansible_limit is defined }}"
        reset_etcd_member: "{{ inventory_hostname in __etcd_hosts }}"
        __reset_etcd_directory: "{{ kube_etcd_data_directory }}"

- name: Reset the cluster
  hosts: quorum_reset
  gather_facts: false
  become: true
  vars: *host_roles
  roles:
    - role: quorum.kubernetes.reset
      vars:
        __reset_is_confirmed: true
      reset_node: "{{ __is_node }}"
      reset_leave_cluster: "{{ ansible_limit is defined }}"
      reset_etcd: "{{ inventory_hostname in __etcd_hosts or (__etcd_hosts | length > 0 and inventory_hostname in __control_planes) }}"
      reset_etcd_member: "{{ inventory_hostname in __etcd_hosts }}"
      reset_load_balancer: "{{ inventory_hostname in __balancers or __has_local_haproxy }}"
  post_tasks:
    - name: Release the cluster lock
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: unlock
      when: inventory_hostname in __control_planes

- name: Report the skipped hosts
  ansible.builtin.import_playbook: steps/exit_status.yml
