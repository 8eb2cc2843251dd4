# Joins control planes. In a new cluster it also joins the workers, which share the play and the token.
#
# Two variables control the recovery of a host that has joined, or tried to join, before:
# - control_plane_forget_member: remove its stale etcd member from the cluster
# - control_plane_clean: reset what kubeadm left on the host
---
- name: Join | Join with a temporary bootstrap token
  block:
    # An interrupted join may have finished since the plan was made.
    - name: Join | Check the state of the host again before removing its etcd member
      quorum.kubernetes.kubeadm_info:
        node_name: "{{ control_plane_node_name }}"
      when: control_plane_forget_member | bool
      register: __control_plane_current_facts

    # The host's own etcd may be down. Only the other members know whether it is still a member.
    - name: Join | Check the etcd membership of a host whose files are complete
      quorum.kubernetes.etcd_info:
      delegate_to: "{{ control_plane_first }}"
      when:
        - __control_plane_replaces_member
        - control_plane_clean | bool
        - __control_plane_current_facts.host.kubeadm.state == 'complete'
      register: __control_plane_members

    # The member is removed before the health check, because that check fails on a learner or on a member that never started.
    - name: Join | Remove the stale or unusable etcd member
      quorum.kubernetes.etcd_member:
        name: "{{ control_plane_node_name }}"
        peer_urls: ["{{ __control_plane_peer_url }}"]
        state: absent
      delegate_to: "{{ control_plane_first }}"
      when:
        - __control_plane_replaces_member
        - __control_plane_current_facts.host.kubeadm.state in (['none', 'partial'] if control_plane_clean | bool else ['none'])
          or quorum_host.unusable_member | default(false)
      register: __control_plane_member_removal

    - name: Join | Wait until etcd and the API server are healthy
      quorum.kubernetes.kube_health:
        api_ready: true
        etcd: true
        timeout: "{{ control_plane_gate_timeout }}"
      delegate_to: "{{ control_plane_first }}"
      run_once: true
      when:
        - not ansible_check_mode
        - not quorum_plan.is_new | default(false)  # in a new cluster, this run has just started both

    - name: Join | Create a bootstrap token and a certificate key
      ansible.builtin.import_tasks: secrets.yml
      vars:
        control_plane_join_as: control_plane
      run_once: true
      when: not ansible_check_mode

    - name: Join | Join the cluster
      quorum.kubernetes.kubeadm_join:
        documents: "{{ __control_plane_join_documents }}"
        token: "{{ control_plane_join_token.token | default('') }}"
        certificate_key: "{{ __control_plane_join_options.certificate_key }}"
        ca_cert_hashes: "{{ [control_plane_join_token.ca_cert_hash] if control_plane_join_token.ca_cert_hash is defined else [] }}"
        endpoint: "{{ control_plane_endpoint }}"
        ignore_preflight_errors: "{{ __control_plane_join_options.ignore_preflight_errors }}"
        clean: "{{ control_plane_clean }}"
        keep_node: "{{ quorum_host.keeps_node | default(false) }}"
        # If etcd no longer lists this host, rejoin even though its kubeadm files are complete.
        removed_from_etcd: "{{ __control_plane_removed_from_etcd }}"
        # The control planes to wait for, because etcd adds one member at a time.
        after: "{{ __control_plane_join_options.after }}"
        trial: "{{ quorum_host.trial | default({}) }}"
        local_etcd: "{{ control_plane_local_etcd }}"
        timeout: "{{ __control_plane_join_options.timeout }}"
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
      vars: {__quorum_cleanup: true}

    - name: Join | Fail if the host became unreachable
      ansible.builtin.fail:
        msg: "E2123 {{ inventory_hostname }} became unreachable during the join. Fix: run again when it is reachable"
      when: (__control_plane_join | default({})) is unreachable
