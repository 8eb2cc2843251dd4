---
- name: Unmanaged | Verify or restore the user's static pods and files
  quorum.kubernetes.unmanaged_pods:
    step: "{{ __restore_step }}"
    directory: "{{ __restore_unpack_directory }}"
    passphrase: "{{ __restore_passphrase }}"
    node_name: "{{ quorum_host.node_name }}"
    node_ip: "{{ quorum_host.node_ip }}"
    endpoint: "{{ __restore_plan.endpoint }}"
