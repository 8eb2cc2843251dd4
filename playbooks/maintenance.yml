---
# Drain nodes before you work on them, and uncordon them afterwards:
#   ansible-playbook quorum.kubernetes.maintenance -e kube_maintenance_hosts=w1,w2
#   ansible-playbook quorum.kubernetes.maintenance -e kube_maintenance_hosts=w1,w2 --tags end

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: maintenance
    __confirmations: [kube_confirm_powered_off]
  tags: [always]

- name: Gather facts from the reachable hosts
  hosts: ~^(kube_control_plane|kube_node|load_balancer)$
  gather_facts: false
  become: true
  ignore_unreachable: true
  tags: [always]
  vars:
    maintenance_control_planes: "{{ groups['kube_control_plane'] }}"
    maintenance_nodes: "{{ (groups['kube_control_plane'] + groups['kube_node'] | default([])) | unique }}"
  tasks:
    - name: Validate the host names
      ansible.builtin.import_role:
        name: quorum.kubernetes.maintenance
        tasks_from: check
    - name: Run the preflight checks
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
      vars:
        preflight_purpose: maintain

- name: Drain the nodes
  hosts: quorum_selected
  gather_facts: false
  become: true
  tags: [begin]
  roles:
    - role: quorum.kubernetes.maintenance
      maintenance_speaker: "{{ groups['quorum_first'][0] }}"  # the control plane to which API calls are delegated
      maintenance_control_planes: "{{ groups['kube_control_plane'] }}"

- name: Return the nodes to service
  hosts: quorum_selected
  gather_facts: false
  become: true
  tags: [never, end]
  tasks:
    - name: Uncordon the nodes
      ansible.builtin.import_role:
        name: quorum.kubernetes.maintenance
        tasks_from: end
      vars:
        maintenance_speaker: "{{ groups['quorum_first'][0] }}"  # the control plane to which API calls are delegated

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml
  tags: [always]
