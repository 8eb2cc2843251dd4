---
- name: Group | Group the hosts by their remaining upgrade step
  ansible.builtin.group_by:
    # quorum_upgrade_control_plane, quorum_upgrade_worker
    key: "quorum_upgrade_{{ __upgrade_step.kind }}"
  changed_when: false  # only changes the in-memory inventory

# An abandoned upgrade or downgrade has installed its kubeadm on all nodes.
- name: Group | Group the hosts that only need another patch release of kubeadm
  ansible.builtin.group_by:
    key: quorum_upgrade_kubeadm
  changed_when: false  # only changes the in-memory inventory
  when:
    - __upgrade_step.kind == 'done' and not __upgrade_step.keeps_kubelet | default(false)
    - quorum_host.kubeadm_version | default('') != ''
    - __upgrade_action in ['upgrade', 'downgrade']
    - quorum_host.kubeadm_version is version(upgrade_version, '!=' if __upgrade_action == 'downgrade' else '<')

- name: Group | Forget the results of the previous step
  ansible.builtin.set_fact:
    __upgrade_kubeadm: {}
  when: __upgrade_round | default(0) > 0
  run_once: true
