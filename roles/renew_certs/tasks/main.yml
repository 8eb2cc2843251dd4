---
- name: Take this control plane out of service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: leave
  vars:
    control_plane_node_name: "{{ renew_certs_node_name }}"
    control_plane_load_balancers: "{{ renew_certs_load_balancers }}"
    control_plane_local_etcd: "{{ __renew_certs_api_is_up and renew_certs_local_etcd | bool }}"
    control_plane_return_timeout: "{{ __renew_certs_return_timeout }}"
    control_plane_gate_timeout: "{{ renew_certs_timeout }}"

- name: Renew the certificates
  block:
    - name: Run kubeadm certs renew and restart the static pods
      quorum.kubernetes.kubeadm_certs:
        state: renewed
        days: "{{ kube_renew_days }}"
        documents: "{{ renew_certs_documents }}"
        only_signable: "{{ __renew_certs_only_signable | default(false) }}"
        timeout: "{{ renew_certs_timeout }}"
      register: __renew_certs_result

    - name: Show the new expiry dates
      ansible.builtin.debug:
        msg: "{{ [inventory_hostname ~ ': certificates after the renewal'] + __renew_certs_result.report }}"
      when: not ansible_check_mode

    - name: Wait until this control plane is healthy
      quorum.kubernetes.kube_health:
        api_ready: true
        static_pods: true
        etcd: true
        nodes_ready: ["{{ renew_certs_node_name }}"]
        timeout: "{{ renew_certs_timeout }}"
      when: __renew_certs_api_is_up
  always:
    - name: Return this control plane to service
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: come_back
      vars:
        control_plane_node_name: "{{ renew_certs_node_name }}"
        control_plane_load_balancers: "{{ renew_certs_load_balancers }}"
        control_plane_return_timeout: "{{ __renew_certs_return_timeout }}"
