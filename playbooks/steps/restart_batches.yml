---
# Before 1.35, the restart of a kubelet makes its pods unready for a while. The members of an application must not meet
# that in one batch. `__restarting` has the hosts whose kubelet may restart, and later plays read `__maintenance_apart`.
- name: Plan the batches of kubelet restarts
  hosts: "{{ groups['quorum_first'] if __maintenance_restarted | length > 1 and not ansible_check_mode else [] }}"
  gather_facts: false
  become: true
  vars:
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __maintenance_restarted: >-
      {{ __restarting | select('in', groups['quorum_restart_disturbs_pods'] | default([])) | reject('in', groups['kube_control_plane'])
         | list if __plan.upgrade_batch | default('1') not in ['1', 'auto'] else [] }}
  tasks:
    - name: Find the workers that must not restart together
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: restart_batches
