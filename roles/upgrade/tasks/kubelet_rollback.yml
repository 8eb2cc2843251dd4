---
# kubeadm and the static pods keep the new version, as after an interruption. So the next run can go on or back.
- name: Kubelet rollback | Return to the previous kubelet
  vars: {__quorum_cleanup: true}
  block:
    - name: Kubelet rollback | Read the log of the new kubelet
      quorum.kubernetes.kubelet_checkpoint:
        state: restored
      check_mode: true
      changed_when: false  # check mode only reads the log
      register: __upgrade_kubelet_log

    - name: Kubelet rollback | Install the previous version
      ansible.builtin.include_role:
        name: quorum.kubernetes.kube_packages
      vars:
        kube_packages_version: "{{ __upgrade_kubeadm.previous_kubelet }}"
        kube_packages_os: "{{ upgrade_os }}"
        kube_packages_required: []
        kube_packages_more: []
        kube_packages_only: [kubelet, kubectl]
        kube_packages_allow_downgrade: true

    - name: Kubelet rollback | Restore its files and restart it
      quorum.kubernetes.kubelet_checkpoint:
        state: restored

    - name: Kubelet rollback | Wait until the node is Ready again
      quorum.kubernetes.kube_health:
        static_pods: "{{ __upgrade_is_control_plane }}"
        nodes_ready: ["{{ upgrade_node_name }}"]
        nodes_changed: ["{{ upgrade_node_name }}"]  # the Node may still have its status from before the upgrade
        all_nodes: false
        node_versions: "{{ {upgrade_node_name: __upgrade_kubeadm.previous_kubelet} }}"
        timeout: "{{ upgrade_gate_timeout }}"
      delegate_to: "{{ inventory_hostname if __upgrade_is_control_plane else upgrade_speaker }}"
  rescue:
    - name: Kubelet rollback | Report the failed rollback
      ansible.builtin.fail:
        msg: >-
          E2567 {{ __upgrade_kubelet_problem }}. The rollback to {{ __upgrade_kubeadm.previous_kubelet }} failed too.
          Fix: resolve the error above, and run again
      register: __upgrade_rollback_failure
