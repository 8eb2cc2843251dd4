---
# Take hosts out of service before you work on them, and put them back afterwards:
#   ansible-playbook quorum.kubernetes.maintenance -e kube_maintenance_hosts=w1,w2
#   ansible-playbook quorum.kubernetes.maintenance -e kube_maintenance_hosts=w1,w2 --tags end

- name: Check the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: maintenance
  tags: [always]

- name: Look at the hosts that answer
  hosts: ~^(kube_control_plane|kube_node|load_balancer)$
  gather_facts: false
  become: true
  ignore_unreachable: true
  tags: [always]
  vars:
    maintenance_control_planes: "{{ groups['kube_control_plane'] }}"
    maintenance_nodes: "{{ (groups['kube_control_plane'] + groups['kube_node'] | default([])) | unique }}"
  tasks:
    - name: Check the names of the hosts
      ansible.builtin.import_role:
        name: quorum.kubernetes.maintenance
        tasks_from: check
    - name: Ask every host
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
      vars:
        preflight_purpose: maintain

- name: Take the hosts out of service
  hosts: "{{ kube_maintenance_hosts | default([], true) }}"
  gather_facts: false
  become: true
  tags: [begin]
  roles:
    - role: quorum.kubernetes.maintenance
      maintenance_speaker: "{{ groups['quorum_first'][0] }}"
      maintenance_control_planes: "{{ groups['kube_control_plane'] }}"

- name: Put the hosts back into service
  hosts: "{{ kube_maintenance_hosts | default([], true) }}"
  gather_facts: false
  become: true
  tags: [never, end]
  tasks:
    - name: Let the nodes take pods again
      ansible.builtin.import_role:
        name: quorum.kubernetes.maintenance
        tasks_from: end
      vars:
        maintenance_speaker: "{{ groups['quorum_first'][0] }}"

- name: Let others run again
  ansible.builtin.import_playbook: steps/unlock.yml
  tags: [always]
