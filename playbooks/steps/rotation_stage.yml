---
# Performs the stage `__stage` of a key rotation, if it is the next one. Then all hosts report their progress again, so the
# following stage cannot start while a host is behind.

- name: Prepare the cluster for the stage {{ __stage | default('') }}
  hosts: quorum_rotation_{{ __stage | default('prepare') }}_cluster
  gather_facts: false
  become: true
  tasks:
    - name: Update the cluster's objects and pods
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: cluster

- name: Perform the stage {{ __stage | default('') }}
  hosts: quorum_rotation_{{ __stage | default('prepare') }}
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_rotation_' ~ __stage | default('prepare')) }}"
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_rotation_{{ __stage | default('prepare') }}
      rollout_role: quorum.kubernetes.rotate
      rollout_tasks: main

- name: Check that all hosts have finished the stage {{ __stage | default('') }}
  hosts: quorum_rotation_{{ __stage | default('prepare') }}_done
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Plan the next stage
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: plan
