# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: hosts_to_plan
short_description: Select the hosts of a new plan, and empty the groups of the last one (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - It works only in the C(hosts) of a play. The term is a host pattern.
  - If no host matches, the last plan stays in effect.
"""

# Returns host patterns.

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._actions import groups
from ..plugin_utils._plan import steps
from ..plugin_utils._sources.ansible_types import TaskVars


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: TaskVars | None = None, **_options: object) -> list[str]:
        terms = list(self._flatten(terms))
        if not (inventory := groups.inventory_of(variables)):
            return terms
        hosts = [host.name for host in inventory.get_hosts(terms)]
        groups.forget(inventory, (*steps.OF_ROUND, *steps.OF_PLAN) if hosts else steps.OF_ROUND)
        return hosts if terms == ["quorum_replan"] else terms  # that group is empty now
