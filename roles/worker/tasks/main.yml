---
- name: Join with a temporary bootstrap token
  block:
    - name: Create a bootstrap token on the first control plane
      ansible.builtin.import_role:
        name: quorum.kubernetes.control_plane
        tasks_from: secrets
      vars:
        control_plane_first: "{{ worker_first_control_plane }}"
        control_plane_join_as: worker
      run_once: true
      when: not ansible_check_mode

    - name: Join the cluster
      quorum.kubernetes.kubeadm_join:
        documents: "{{ __worker_join_documents }}"
        token: "{{ control_plane_join_token.token | default('') }}"
        ca_cert_hashes: "{{ [control_plane_join_token.ca_cert_hash] if control_plane_join_token.ca_cert_hash is defined else [] }}"
        endpoint: "{{ worker_endpoint }}"
        ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
        clean: "{{ worker_clean }}"
        timeout: "{{ worker_timeout }}"
      # The token must be deleted even if the connection to this host is lost.
      ignore_unreachable: true
      register: __worker_join
  always:
    - name: Delete the token
      quorum.kubernetes.kubeadm_token:
        state: cleanup
      delegate_to: "{{ worker_first_control_plane }}"
      run_once: true
      when: not ansible_check_mode
      vars: {__quorum_cleanup: true}

    - name: Fail if the host became unreachable
      ansible.builtin.fail:
        msg: "E2123 {{ inventory_hostname }} became unreachable during the join. Fix: run again when it is reachable"
      when: (__worker_join | default({})) is unreachable
