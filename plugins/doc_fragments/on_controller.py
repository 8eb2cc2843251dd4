# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Attributes of the modules that are implemented by an action plugin on the controller."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
attributes:
  check_mode:
    description: Can run in check mode and return its result without changing anything.
    support: full
  diff_mode:
    description: Returns details on what has changed when run in diff mode.
    support: none
"""
