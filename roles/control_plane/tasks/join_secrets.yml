# Prepares a manual join. The file contains secrets, so only root can read it.
---
- name: Join secrets | Create a bootstrap token and, for a control plane, a certificate key
  ansible.builtin.import_tasks: secrets.yml
  vars:
    __control_plane_token_description: for {{ control_plane_node_name }}, by hand

- name: Join secrets | Write the join configuration without logging it
  block:
    - name: Join secrets | Write the JoinConfiguration
      quorum.kubernetes.host_config:  # copy would pass the file through the SSH user's home
        files:
          - path: "{{ control_plane_join_file }}"
            content: "{{ __control_plane_manual_join | to_json }}\n"
            mode: "0600"
      no_log: true
  rescue:
    - name: Join secrets | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }}"

- name: Join secrets | Show the join command
  ansible.builtin.debug:
    msg:
      - "On {{ inventory_hostname }}, run within 30 minutes: kubeadm join --config {{ control_plane_join_file | quote }}"
      - "The CA certificate hash is {{ control_plane_join_token.ca_cert_hash | default('not known yet') }}"
      - "Remove {{ control_plane_join_file }} afterwards"
