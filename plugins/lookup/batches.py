# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: batches
short_description: The batch sizes of a step, for the C(serial) of its play (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - The term is the name of a group that M(quorum.kubernetes.plan_steps) has filled.
"""

# Returns the number of hosts in each batch.

from collections import Counter

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._actions import groups
from ..plugin_utils._sources.ansible_types import TaskVars


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: TaskVars | None = None, **_options: object) -> list[int]:
        [name], inventory = terms, groups.inventory_of(variables)
        hosts = inventory.get_hosts(name) if inventory else []
        return list(Counter(host.vars[f"__{name}"]["batch"] for host in hosts).values())
