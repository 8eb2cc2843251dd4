# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds misspelt connection variables, such as ansible_hosts for ansible_host."""

from collections.abc import Iterable
from functools import cache

from ansible import constants
from ansible.plugins.loader import become_loader, connection_loader, shell_loader

from .._inventory.spelling import closest

_MIN_SIMILARITY = 0.85
_COMMON = (
    *("ansible_host", "ansible_port", "ansible_user", "ansible_password", "ansible_connection"),
    *("ansible_become", "ansible_become_user", "ansible_become_password", "ansible_become_method"),
    *("ansible_ssh_private_key_file", "ansible_ssh_common_args", "ansible_python_interpreter"),
)
_FACT_PREFIX = "ansible_user_"  # facts such as ansible_user_id, which resemble ansible_user


def misspelt(names: Iterable[str]) -> dict[str, str]:
    """Map each name that Ansible does not read to the connection variable that was probably intended."""
    candidates = [name for name in names if name[:1] in ("a", "A") and name not in _COMMON]
    corrections = {
        name: closest(name, _COMMON, _MIN_SIMILARITY) for name in candidates if not name.startswith(_FACT_PREFIX)
    }
    try:
        # Names are case-sensitive, so any plugin's variable can be misspelt with capital letters.
        mixed_case = [name for name in candidates if name != name.lower() and name.lower().startswith("ansible_")]
        corrections.update((name, name.lower()) for name in mixed_case if name.lower() in _known())
        return {name: correction for name, correction in corrections.items() if correction and name not in _known()}
    except AttributeError:  # without Ansible's private attributes, typos cannot be detected
        return {}


@cache
def _known() -> frozenset[str]:
    """The variables that Ansible and the installed connection, become and shell plugins read."""
    known = {name for names in constants.MAGIC_VARIABLE_MAPPING.values() for name in names}
    for kind, loader in (("connection", connection_loader), ("become", become_loader), ("shell", shell_loader)):
        for plugin in loader.all(class_only=True):
            known.update(constants.config.get_plugin_vars(kind, plugin._load_name))
    return frozenset(known | constants.INTERNAL_STATIC_VARS)
