---
# upgrade_speaker is the control plane to which API calls are delegated.
__upgrade_step: "{{ hostvars[upgrade_speaker].__upgrade_plan.hosts[inventory_hostname] }}"
# upgrade_drain_policy only applies if a drain timed out. Any other error stops the run.
__upgrade_drain_timed_out: "{{ ansible_failed_result.code | default('') == 'E2502' }}"
# Hosts that failed are no longer in ansible_play_hosts.
__upgrade_failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
# Even with dns.disabled, kubeadm checks whether it could migrate the CoreDNS that it finds. It rejects names next to `all`.
__upgrade_skips_dns_checks: >-
  {{ quorum_plan.configuration[0].dns.disabled | default(false) is true and 'all' not in __upgrade_ignored | map('lower') }}
__upgrade_ignored: >-
  {{ upgrade_ignore_preflight_errors.split(',') | select if upgrade_ignore_preflight_errors is string
     else upgrade_ignore_preflight_errors or [] }}
__upgrade_ignored_with_dns: "{{ __upgrade_ignored + ['CoreDNSUnsupportedPlugins', 'CoreDNSMigration'] }}"
