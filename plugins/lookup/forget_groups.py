# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: forget_groups
short_description: Create the groups of this collection's plays, and empty those of an earlier playbook (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - It works only in the C(hosts) of a play.
"""

# Returns an empty list.

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._actions import groups
from ..plugin_utils._plan import steps
from ..plugin_utils._sources.ansible_types import TaskVars


class LookupModule(LookupBase):
    def run(self, _terms: list[str], variables: TaskVars | None = None, **_options: object) -> list[str]:
        if inventory := groups.inventory_of(variables):
            groups.forget(inventory, steps.GROUPS)
        return []
