# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: after_variables
short_description: Return a task file name after checking that all variable files can be parsed (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Ansible loads C(group_vars) and C(host_vars) before the first task, and aborts without naming the invalid file.
  - The file name of C(import_tasks) is evaluated before that, so this lookup can report each invalid file and line.
notes:
  - It stops the run if the playbooks do not support the selected tags, or if a file is too large or too deeply nested.
  - To save CPU time, it also makes the Python garbage collector of the C(ansible-playbook) process run less often.
options:
  _terms:
    description: The file to import.
    type: list
    elements: str
    required: true
"""

# Returns the terms, unchanged.

from datetime import date

from ansible import context
from ansible.plugins.lookup import LookupBase

from ..plugin_utils._actions import command_line, groups, workers
from ..plugin_utils._checks import report
from ..plugin_utils._inventory.model import RawInventory
from ..plugin_utils._output import output
from ..plugin_utils._output.layout import Layout
from ..plugin_utils._plan import steps
from ..plugin_utils._sources import broken_variables, limits
from ..plugin_utils._sources.ansible_types import TaskVars


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: TaskVars | None = None, **_options: object) -> list[str]:
        """Print the errors and return the terms. Ansible aborts by itself when it loads an invalid file."""
        command_line.require_supported(self._loader)
        workers.tune()  # called here because every playbook runs this lookup before its first task
        groups.accept_missing(steps.GROUPS)
        errors = tuple(broken_variables.find(variables or {}, self._loader))
        if errors:
            Layout.current = Layout.of_terminal("", context.CLIARGS)  # no callback has started yet
            output.report_findings(report.check_inventory(RawInventory(unread=errors), date.today()), "the inventory")
        if any(error.fix == limits.FIX for error in errors):  # Ansible would go on to load that file
            raise SystemExit(2)
        return terms
