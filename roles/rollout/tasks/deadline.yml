---
# Precedes a step that takes a host out of service.
- name: Deadline | Stop if the maintenance window has closed
  ansible.builtin.fail:
    msg: >-
      E0536 kube_stop_after ({{ quorum_plan.stop.time }}) has passed, so no further host or step was started.
      Remaining: {{ __remaining[:5] | join(', ') }}{{ ' and %d more' % __remaining[5:] | length if __remaining[5:] else '' }}{{ __goal }}.
      Fix: run the same command in the next window, which resumes here; a time more than 12 hours ahead needs its date
  when:
    - quorum_plan.stop.applies | default(false) and now().timestamp() >= quorum_plan.stop.epoch and not ansible_check_mode
    - not __rollout_part.resumed | default(false)
  run_once: true
  vars:
    __remaining: >-
      {{ (__rollout_rest | default(ansible_play_hosts_all[ansible_play_hosts_all.index(inventory_hostname):])
          + __rollout_later | default(__rollout_part.later)) | unique(case_sensitive=true) }}
    __goal: "{{ ', on the route to ' ~ __preflight_plan.route.step.last if __preflight_plan.route is defined else '' }}"
