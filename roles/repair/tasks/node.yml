---
- name: Node | Load the containerd variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.container_runtime
    tasks_from: settings
    public: true

- name: Node | Stop the pods, and rebuild the state of the runtime, the kubelet and the CNI plugin
  quorum.kubernetes.node_rebuild:
    images: "{{ __container_runtime_pulls }}"
    rollout: "{{ quorum_host.rollout.probes }}"
  register: __repair_rebuild

- name: Node | Say where the old state is
  ansible.builtin.debug:
    msg: "Delete {{ __repair_rebuild.directories | join(', ') }} on {{ inventory_hostname }} once the node works."
  when: __repair_rebuild.directories | length > 0
