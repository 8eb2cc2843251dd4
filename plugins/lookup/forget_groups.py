# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: forget_groups
short_description: Remove the groups that an earlier playbook of this collection has created (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - No task can remove a host from a group. This lookup can in the C(hosts) of a play, which the main process evaluates.
"""

# Returns an empty list.

import re

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._sources.ansible_types import TaskVars

# The prefix alone is not enough: a user's group may have it too.
is_own = re.compile(
    r"quorum_((adopt|change|join|patch|remove|renew|restore|rollout|rotation|upgrade)_\w+"
    r"|addons|baseline|bundle|control_plane_files|copy_files|dns|encryption(_key)?|firewall(_prune)?|first|init"
    r"|etcd_(ca_archived|join|restart|settled|snapshot)|keepalived|kubelet_certificates|load_balancer|manifests"
    r"|move_control_plane|needs_upgrade|none|old_endpoint|planned|pod_security|pull|(rejoin|restart)_disturbs_pods"
    r"|rebuild|remaining_control_plane|renewal_timer|repair|replaced|reset|restored|tools|trust|unreachable)"
).fullmatch


class LookupModule(LookupBase):
    def run(self, _terms: list[str], variables: TaskVars | None = None, **_options: object) -> list[str]:
        if variables and "hostvars" in variables:  # not before the first play
            inventory = variables["hostvars"]._inventory
            for group in map(inventory.groups.pop, list(filter(is_own, inventory.groups))):
                for host in list(group.hosts):
                    group.remove_host(host)
            inventory.reconcile_inventory()
        return []
