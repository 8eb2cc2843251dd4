---
- name: Join | Join with a token that is deleted afterwards
  block:
    # An interrupted join may have finished since the plan was made.
    - name: Join | Look at the host once more before its member is removed
      quorum.kubernetes.kubeadm_info:
        node_name: "{{ control_plane_node_name }}"
      when: control_plane_forget_member | bool
      register: __control_plane_now

    # The host's files are complete and its etcd may be silent. Only the other members know whether it is one of them.
    - name: Join | Ask etcd whether a host that looks complete is a member
      quorum.kubernetes.etcd_info:
      delegate_to: "{{ control_plane_first }}"
      when:
        - control_plane_forget_member | bool and control_plane_clean | bool
        - control_plane_etcd_endpoints | length == 0 and not ansible_check_mode
        - __control_plane_now.host.kubeadm.state == 'complete'
      register: __control_plane_members

    # Before the health check, which a learner or a member that never started would fail.
    - name: Join | Remove the etcd member that an interrupted join or a lost disk left
      quorum.kubernetes.etcd_member:
        name: "{{ control_plane_node_name }}"
        peer_urls: ["{{ __control_plane_peer_url }}"]
        state: absent
      delegate_to: "{{ control_plane_first }}"
      when:
        - control_plane_forget_member | bool and control_plane_etcd_endpoints | length == 0 and not ansible_check_mode
        - __control_plane_now.host.kubeadm.state in (['none', 'partial'] if control_plane_clean | bool else ['none'])

    - name: Join | Wait until etcd and the API server are healthy
      quorum.kubernetes.kube_health:
        api_ready: true
        etcd: true
        timeout: "{{ control_plane_gate_timeout }}"
      delegate_to: "{{ control_plane_first }}"
      run_once: true
      when:
        - not ansible_check_mode
        - not quorum_plan.is_new | default(false)  # otherwise this run has just made them

    - name: Join | Make a token and a certificate key
      ansible.builtin.import_tasks: secrets.yml
      vars:
        control_plane_join_as: control_plane
      run_once: true
      when: not ansible_check_mode

    - name: Join | Join the cluster
      quorum.kubernetes.kubeadm_join:
        documents: "{{ __control_plane_join_documents }}"
        token: "{{ control_plane_join_token.token | default('') }}"
        certificate_key: "{{ __control_plane_join_settings[__control_plane_joins_as].certificate_key }}"
        ca_cert_hashes: "{{ [control_plane_join_token.ca_cert_hash] if control_plane_join_token.ca_cert_hash is defined else [] }}"
        endpoint: "{{ control_plane_endpoint }}"
        ignore_preflight_errors: "{{ __control_plane_join_settings[__control_plane_joins_as].ignore_preflight_errors }}"
        clean: "{{ control_plane_clean }}"
        forgotten: "{{ __control_plane_forgotten }}"
        after: "{{ __control_plane_join_settings[__control_plane_joins_as].after }}"
        local_etcd: "{{ control_plane_local_etcd }}"
        timeout: "{{ __control_plane_join_settings[__control_plane_joins_as].timeout }}"
      # The token must be deleted even if the connection to this host is lost.
      ignore_unreachable: true
      register: __control_plane_join
  always:
    - name: Join | Delete the token and the uploaded certificates
      quorum.kubernetes.kubeadm_token:
        state: cleanup
      delegate_to: "{{ control_plane_first }}"
      run_once: true
      when: not ansible_check_mode

    - name: Join | Stop where a host was lost
      ansible.builtin.fail:
        msg: "E2123 {{ inventory_hostname }} was lost while it joined. Fix: run again when it answers"
      when: (__control_plane_join | default({})) is unreachable
