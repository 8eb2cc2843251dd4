---
# Runs the role `__maintenance_role` on a batch of workers. With `__maintenance_is_resumed`, it is already out of service.
- name: Batch | Process the batch
  vars:
    __maintenance_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
    __maintenance_together: >-
      {{ ansible_play_batch | zip(ansible_play_batch | map('extract', quorum_plan.hosts, 'node_name'))
         | rejectattr('1', 'in', __maintenance_recheck.alone | default([])) | map('first') }}
    __maintenance_alone: "{{ ansible_play_batch | reject('in', __maintenance_together) }}"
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
        msg: "{{ __maintenance_alone | join(', ') }} will follow this batch one at a time, because of {{ __maintenance_recheck.obstacle }}"
      run_once: true
      when: __maintenance_recheck.obstacle | default('') != ''

    # All hosts include all parts. Otherwise Ansible runs the parts in the order in which the hosts' results arrive.
    - name: Batch | Process its hosts
      ansible.builtin.include_tasks: batch_part.yml
      loop: "{{ [__maintenance_together] + __maintenance_alone | batch(1) | list }}"
      loop_control:
        loop_var: __maintenance_part
      vars:
        # A host whose hook has failed is no longer in ansible_play_batch, and must not be cordoned.
        __maintenance_active: "{{ __maintenance_part | select('in', ansible_play_batch) }}"
        __maintenance_unfinished: "{{ ansible_play_hosts_all[ansible_play_hosts_all.index(ansible_play_batch[0]) :] }}"
        __maintenance_order: "{{ (__maintenance_together + __maintenance_unfinished) | unique(case_sensitive=true) }}"
        __maintenance_rest: "{{ __maintenance_order[__maintenance_order.index(__maintenance_active[0]) :] }}"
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
