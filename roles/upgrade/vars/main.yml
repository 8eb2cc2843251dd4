---
__upgrade_found: "{{ hostvars[upgrade_speaker].__upgrade_plan.hosts }}"
__upgrade_step: "{{ __upgrade_found[inventory_hostname] }}"
# upgrade_drain_policy only applies if pods could not leave in time. Any other error stops the run.
__upgrade_kept: "{{ ansible_failed_result.code | default('') == 'E2502' }}"
# Hosts that failed are no longer in ansible_play_hosts.
__upgrade_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
