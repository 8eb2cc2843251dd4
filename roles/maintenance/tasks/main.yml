---
# maintenance_speaker is the control plane to which API calls are delegated.
- name: Check that etcd keeps its quorum without this member
  quorum.kubernetes.etcd_info:
    step:
      action: restart
      member: "{{ maintenance_node_name }}"
  delegate_to: "{{ maintenance_speaker }}"
  when: __maintenance_is_control_plane and maintenance_local_etcd | bool

# Cordon all hosts before draining any, so that no pod moves from one of them to another.
- name: Cordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: cordoned
    purpose: maintenance
  delegate_to: "{{ maintenance_speaker }}"

- name: Drain the node
  quorum.kubernetes.kube_drain:
    node: "{{ maintenance_node_name }}"
    state: drained
    purpose: maintenance
    empty_dir: "{{ maintenance_empty_dir }}"
    unmanaged: "{{ maintenance_unmanaged }}"
    timeout: "{{ maintenance_timeout }}"
  delegate_to: "{{ maintenance_speaker }}"
