---
# Ansible exits with status 4 once it has counted a host as unreachable, even if a task fails later. So the hosts that the run
# has skipped are counted only here. The importing playbook can set `__expected_down` to those that do not count.

# The play includes the other hosts, to see whether one has failed, and because Ansible ends the run if a play loses all hosts.
- name: Report the skipped hosts
  hosts: "{{ __reached + __skipped if __skipped else [] }}"
  gather_facts: false
  vars:
    __reached: "{{ groups['quorum_planned'] | default([]) + groups['quorum_reset'] | default([]) }}"
    __skipped: "{{ groups['quorum_unreachable'] | default([]) | reject('in', __reached + __expected_down | default([])) }}"
  tasks:
    - name: Count the host as unreachable
      ansible.builtin.include_role:
        name: quorum.kubernetes.preflight
        tasks_from: skipped
      when: inventory_hostname in __skipped and ansible_play_hosts | length == ansible_play_hosts_all | length
