---
- name: Plan | Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: Plan | Prepare the hand-over of containerd
  ansible.builtin.include_role:
    name: quorum.kubernetes.container_runtime
    tasks_from: swap
  vars:
    __container_runtime_step: prepare
  when: quorum_host.adopts_runtime | default(false)

- name: Plan | Find and download the updates
  quorum.kubernetes.host_patch:
    step: plan
    containerd_version: "{{ __patch_containerd_version }}"
    keep_runtime: "{{ quorum_host.unmanaged_runtime | default(false) }}"
    # An incomplete repository setting must not stop OS updates. to_json makes all of it undefined.
    repositories: "{{ __kube_packages_node_repositories | to_json | from_json | default([]) if quorum_host.is_node else [] }}"
    pins: "{{ patch_pins }}"
    reboot: "{{ kube_reboot }}"
    controller_boot_id: "{{ __patch_controller_boot_id }}"
    timeout: "{{ patch_gate_timeout }}"
    proxy: "{{ quorum_proxy }}"
  register: __patch_found

- name: Plan | Describe the host
  ansible.builtin.set_fact:
    __patch_host:
      name: "{{ inventory_hostname }}"
      node: "{{ quorum_host.node_name if quorum_host.is_node else '' }}"
      roles: "{{ quorum_host.roles }}"
      pending: "{{ __patch_found.pending | combine({'updates': __patch_swap}, list_merge='append') }}"

- name: Plan | Order the hosts and preview their drains
  quorum.kubernetes.kube_patch_plan:
    hosts: "{{ __patch_order | map('extract', hostvars, '__patch_host') }}"
    batch: "{{ quorum_plan.upgrade_batch }}"
    empty_dir: "{{ kube_drain_empty_dir }}"
    unmanaged: "{{ kube_drain_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true
  register: __patch_plan

- name: Plan | Show the plan
  ansible.builtin.debug:
    msg: "{{ __patch_plan.lines }}"
  run_once: true

- name: Plan | Group the hosts to patch
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: plan
  vars:
    rollout_phase: patch
