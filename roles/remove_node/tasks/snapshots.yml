---
# The reset deletes this host's snapshots, because their Secrets stay valid. A remaining host needs a newer one first.
- name: Snapshots | Find the etcd snapshots on this host and on a remaining one
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ __remove_node_member }}"
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ hostvars[__remove_node_member].__remove_node_directory | default(kube_backup_directory) }}"
  delegate_to: "{{ __remove_node_member }}"
  loop: ["{{ inventory_hostname }}", "{{ __remove_node_delegate }}"]
  loop_control: {loop_var: __remove_node_member}
  register: __remove_node_found

- name: Snapshots | Take a newer snapshot on the remaining host
  quorum.kubernetes.etcd_snapshot:
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ hostvars[__remove_node_delegate].__remove_node_directory | default(kube_backup_directory) }}/removals"
    keep: 1
    etcdutl: ""
    api_server_manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  delegate_to: "{{ __remove_node_delegate }}"
  register: __remove_node_saved
  failed_when: false  # a full disk must not stop a removal
  when: __remove_node_has_newest

- name: Snapshots | Warn that the snapshots stay
  ansible.builtin.debug:
    msg: >-
      W2374 {{ inventory_hostname }} keeps its unencrypted etcd snapshots, because {{ __remove_node_delegate }} could not take a newer
      one: {{ __remove_node_saved.msg | default('') }} Fix: run backup.yml, then delete
      {{ __remove_node_snapshots[0] | map(attribute='location') | join(', ') }}
  when: __remove_node_keeps_snapshots
