---
- name: Confirm the reset
  ansible.builtin.include_tasks: confirm.yml
  when: not __reset_is_confirmed | default(false)

- name: Read the CA, which identifies the cluster's files on the controller
  quorum.kubernetes.kubeadm_info: {api_timeout: 0, running_timeout: 0}
  register: __reset_own_info
  failed_when: false  # a damaged host can be reset
  run_once: true
  when: reset_kubeconfig | bool and __reset_plan is not defined

- name: Check that no other package depends on those to remove
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: removable
  vars: &packages
    kube_packages_node: "{{ reset_node }}"
    kube_packages_unwanted: "{{ __reset_load_balancer_packages if reset_load_balancer | bool else [] }}"
  when: reset_packages | bool

- name: Identify the snapshots while the host has its CAs
  ansible.builtin.import_tasks: snapshots.yml

# The next two tasks fail if the cluster still needs this host's etcd member, so they run before any other change.
- name: Remove Kubernetes
  quorum.kubernetes.kubeadm_reset:
    leave_cluster: "{{ reset_leave_cluster }}"
    quorum_lost: "{{ __reset_quorum_lost | default(false) }}"
    timeout: "{{ reset_timeout }}"
  when: reset_node | bool

- name: Remove external etcd
  ansible.builtin.include_role:
    name: quorum.kubernetes.etcd
    tasks_from: reset
  vars:
    etcd_is_member: "{{ reset_etcd_member }}"
    etcd_leave_cluster: "{{ reset_leave_cluster }}"
    __etcd_quorum_lost: "{{ __reset_quorum_lost | default(false) }}"
  when: reset_etcd | bool

- name: Remove the credentials of private registries
  quorum.kubernetes.host_config:
    purge:
      - pattern: /etc/containerd/certs.d/*/*
        first_line: &private "# Ansible managed (quorum.kubernetes) for a private registry"
      - pattern: /etc/containerd/certs.d/*/.*  # temporary files of an interrupted run
        first_line: *private
  when: reset_node | bool

# Packages are purged before haproxy.cfg is removed, because that file shows that this collection installed haproxy.
- name: Purge the packages installed for Kubernetes
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: absent
  vars: *packages
  when: reset_packages | bool

- name: Remove the load balancer
  ansible.builtin.include_tasks: load_balancer.yml
  when: reset_load_balancer | bool

- name: Remove the etcd snapshot timer and the snapshots
  quorum.kubernetes.etcd_snapshot_timer:
    state: absent
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ kube_backup_directory }}"
    delete: >-
      {{ {'etcd_cas': __reset_found.etcd_cas, 'shared': __reset_shared_snapshots | default([]) + __others}
         if __reset_found.etcd_cas | default([]) else {} }}
  vars:
    __others: "{{ __reset_found.snapshots | reject('in', __reset_selected) | map(attribute='path') }}"
  when: reset_node | bool or reset_etcd | bool

- name: Remove the certificate renewal timer
  quorum.kubernetes.kubeadm_certs_timer:
    schedule: ""
  when: reset_node | bool or reset_etcd | bool

- name: Remove the etcdctl wrapper
  quorum.kubernetes.host_tools:
    tools: []
  when: reset_etcd_member | bool

# A removed node that remains an external etcd member still needs them.
- name: Remove the cluster's firewall rules, bundle files and private CAs
  quorum.kubernetes.host_reset:
  when: reset_etcd_member | bool or 'etcd' not in quorum_host.roles | default([])

- name: Remove the administrator's kubeconfig
  quorum.kubernetes.admin_kubeconfig:
    path: "{{ __quorum_kubeconfig_path }}"
    state: absent
    related_ca_hashes: "{{ __reset_plan.related_ca_hashes | default(__reset_own_info.host.authorities.related) | default([]) }}"
  vars: {__quorum_cleanup: true}
  run_once: true
  when: reset_kubeconfig | bool
