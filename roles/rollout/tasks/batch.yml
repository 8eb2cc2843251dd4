---
# Runs `rollout_role` on a batch of workers. That role drains them, so it passes the workload gate itself.
- name: Batch | Process the batch
  vars:
    __rollout_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
    __rollout_together: >-
      {{ ansible_play_batch | zip(ansible_play_batch | map('extract', quorum_plan.hosts, 'node_name'))
         | rejectattr('1', 'in', __rollout_recheck.alone | default([])) | map('first') }}
    __rollout_alone: "{{ ansible_play_batch | reject('in', __rollout_together) }}"
  block:
    - name: Batch | Check that the pods still allow this batch
      quorum.kubernetes.kube_drain_plan:
        nodes: "{{ __quorum_batch_nodes }}"
        recheck: true
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      run_once: true
      register: __rollout_recheck
      when: quorum_plan.upgrade_batch == 'auto' and ansible_play_batch | length > 1

    - name: Batch | Say why it is split
      ansible.builtin.debug:
        msg: "{{ __rollout_alone | join(', ') }} will follow this batch one at a time, because of {{ __rollout_recheck.obstacle }}"
      run_once: true
      when: __rollout_recheck.obstacle | default('') != ''

    # All hosts include all parts. Otherwise Ansible runs the parts in the order in which the hosts' results arrive.
    - name: Batch | Process its hosts
      ansible.builtin.include_tasks: batch_part.yml
      loop: "{{ [__rollout_together] + __rollout_alone | batch(1) | list }}"
      loop_control:
        loop_var: __rollout_hosts
      vars:
        # A host whose hook has failed is no longer in ansible_play_batch, and must not be cordoned.
        __rollout_active: "{{ __rollout_hosts | select('in', ansible_play_batch) }}"
        __rollout_unfinished: "{{ ansible_play_hosts_all[ansible_play_hosts_all.index(ansible_play_batch[0]) :] }}"
        __rollout_order: "{{ (__rollout_together + __rollout_unfinished) | unique(case_sensitive=true) }}"
        __rollout_rest: "{{ __rollout_order[__rollout_order.index(__rollout_active[0]) :] }}"
  always:
    # Otherwise the last batch removes them.
    - name: Batch | Remove the taints of the remaining workers
      quorum.kubernetes.kube_drain:
        node: "{{ quorum_host.node_name }}"
        state: steered
        pending: []
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      run_once: true
      when: __rollout_failed | length > 0
      vars: {__quorum_cleanup: true}
