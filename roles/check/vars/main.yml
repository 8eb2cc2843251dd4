---
# The first control plane in the play runs the cluster-wide queries. This is its address, or "" on that host itself,
# which could not recognize its own ansible_host if that differs from its node IP.
__check_delegate: >-
  {{ '' if __check_first in ['', inventory_hostname] else hostvars[__check_first].ansible_host | default('') }}
__check_first: "{{ check_control_planes | select('in', ansible_play_hosts) | first | default('') }}"
