# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds misspelt variables that were to tell Ansible how to connect, such as ansible_hosts for ansible_host."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache

from ansible import constants
from ansible.plugins.loader import become_loader, connection_loader, shell_loader

from ..module_utils.inventory.spelling import closest

_LIKENESS = 0.85
_OFTEN_MEANT = (
    *("ansible_host", "ansible_port", "ansible_user", "ansible_password", "ansible_connection"),
    *("ansible_become", "ansible_become_user", "ansible_become_password", "ansible_become_method"),
    *("ansible_ssh_private_key_file", "ansible_ssh_common_args", "ansible_python_interpreter"),
)
_FACTS = "ansible_user_"  # facts about the user who connects, which no other prefix has


def misspelt(names: Iterable[str]) -> dict[str, str]:
    """Each name that Ansible does not read -> the one that was probably meant."""
    odd = [name for name in names if name[:1] in ("a", "A") and name not in _OFTEN_MEANT]
    found = {name: closest(name, _OFTEN_MEANT, _LIKENESS) for name in odd if not name.startswith(_FACTS)}
    try:
        # Names are case-sensitive, and any variable that a plugin reads may be written with capitals.
        capitals = [name for name in odd if name != name.lower() and name.lower().startswith("ansible_")]
        found.update((name, name.lower()) for name in capitals if name.lower() in _known())
        return {name: right for name, right in found.items() if right and name not in _known()}
    except AttributeError:  # a private part of Ansible has changed, so valid names cannot be told from slips
        return {}


@cache
def _known() -> frozenset[str]:
    """What the installed plugins read."""
    known = {name for names in constants.MAGIC_VARIABLE_MAPPING.values() for name in names}
    for kind, loader in (("connection", connection_loader), ("become", become_loader), ("shell", shell_loader)):
        for plugin in loader.all(class_only=True):
            known.update(constants.config.get_plugin_vars(kind, plugin._load_name))
    return frozenset(known | constants.INTERNAL_STATIC_VARS)
