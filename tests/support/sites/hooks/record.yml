# A user's hook. It logs each call with the node's cordon, and fails at the point named by failing_hook.
---
- name: Read the cordon
  ansible.builtin.command:
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get, node, "{{ hooks_node_name }}", "--output=jsonpath={.spec.unschedulable}"]
  delegate_to: "{{ hooks_control_plane }}"
  register: cordon
  changed_when: false  # only reads
  failed_when: cordon.rc != 0 or failing_hook | default('') == hooks_point

- name: Log the call
  ansible.builtin.debug:
    msg: "HOOK {{ hooks_operation }} {{ hooks_node_name }} {{ hooks_point }} {{ 'cordoned' if cordon.stdout else 'schedulable' }}"
