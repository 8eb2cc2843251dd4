---
# Runs before any health gate, because the component that an interrupted run has left broken would fail it.
- name: Recover | Verify what an interrupted run has changed, or roll it back
  block:
    - name: Recover | Verify the static pods
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ upgrade_version }}"
        recover: true
        timeouts: "{{ upgrade_timeouts }}"
        timeout: "{{ upgrade_timeout }}"
      register: __upgrade_kubeadm

    - name: Recover | Verify the kubelet
      ansible.builtin.include_tasks: kubelet.yml
      when: __upgrade_kubeadm.kubelet_is_broken and not ansible_check_mode

    - name: Recover | Report a kubelet that was rolled back
      ansible.builtin.import_tasks: kubelet_report.yml
  rescue:
    - name: Recover | Return the node to service
      ansible.builtin.include_tasks: control_plane_return.yml

    - name: Recover | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('see the failed task above') }}"
