---
# Runs before any health gate, because the component that an interrupted run has left broken would fail it.
- name: Recover | Verify what an interrupted run has changed, or roll it back
  block:
    - name: Recover | Verify the static pods
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ __quorum_version }}"
        recover: true
        timeouts: "{{ kube_timeouts }}"
        timeout: "{{ upgrade_timeout }}"
      register: __upgrade_kubeadm

    - name: Recover | Verify the kubelet
      ansible.builtin.include_tasks: kubelet.yml
      when: __upgrade_kubeadm.kubelet_is_broken and not ansible_check_mode
  always:
    - name: Recover | Return the node to service after a rollback
      ansible.builtin.include_tasks: control_plane_return.yml
      when: __upgrade_kubeadm is failed or __upgrade_kubelet_log is defined
