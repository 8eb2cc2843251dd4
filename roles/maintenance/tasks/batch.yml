---
# Runs the role `__maintenance_role` on a batch of workers. `__maintenance_resumed` are out of service since an earlier run.
- name: Batch | Process the batch
  vars:
    __maintenance_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
  block:
    - name: Batch | Check that the pods still allow this batch
      quorum.kubernetes.kube_drain_plan:
        nodes: "{{ __quorum_batch_nodes }}"
        recheck: true
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      run_once: true
      register: __maintenance_recheck
      when: quorum_plan.upgrade_batch == 'auto' and ansible_play_batch | length > 1

    - name: Batch | Say why it is split
      ansible.builtin.debug:
        msg: "{{ ansible_play_batch | join(', ') }} go one at a time, because of {{ __maintenance_recheck.obstacle }}"
      run_once: true
      when: __maintenance_recheck.obstacle | default('') != ''

    - name: Batch | Process its hosts
      ansible.builtin.include_tasks: batch_part.yml
      loop: "{{ ansible_play_batch | batch(1) if __maintenance_recheck.obstacle | default('') else [ansible_play_batch] }}"
      loop_control:
        loop_var: __maintenance_part
      when: inventory_hostname in __maintenance_part

    # Ansible only ends the run if all hosts of the batch have failed.
    - name: Batch | Stop if a later host of this batch failed
      ansible.builtin.fail:
        msg: "E2806 the run stopped, because {{ __maintenance_failed | join(', ') }} failed. Fix: resolve its error, and run again"
      when: __maintenance_failed | length > 0
  always:
    # Otherwise the last batch removes them.
    - name: Batch | Remove the taints of the remaining workers
      quorum.kubernetes.kube_drain:
        node: "{{ quorum_host.node_name }}"
        state: steered
        pending: []
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      run_once: true
      when: __maintenance_failed | length > 0
      vars: {__quorum_cleanup: true}
