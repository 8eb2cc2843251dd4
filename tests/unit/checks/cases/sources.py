# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Findings about files that Ansible could not read. sources/test_inventory_sources.py tests their detection."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import SkippedSource
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World

READ_AGAIN = "Ansible reads the files in the next run"


def reported(code: str, file: str, line: int, wrong: str, fix: str) -> Case:
    """Ansible skipped or misread this part. If that is fatal, groups and variables are missing too."""
    part = SkippedSource(file, line, wrong, fix, code=code)

    def change(made: World) -> None:
        made.raw.unread = (part,)
        if part.is_fatal:
            made.raw.groups.clear()
            made.raw.values.clear()

    return Case(code, change, f"{file} line {line}" if line else file, wrong, fix=READ_AGAIN)


WRONG = [
    reported(
        "E0118",
        "inventory.ini",
        7,
        "cannot be parsed: Expected key=value host variable assignment",
        "correct this line",
    ),
    reported("E0119", "inventory.ini", 0, "does not exist", "correct the path in -i, ansible.cfg or ANSIBLE_INVENTORY"),
    reported(
        "E0120",
        "cloud.yml",
        0,
        "configures an inventory plugin that failed",
        "run `ansible-inventory --list -i cloud.yml` to see why",
    ),
    reported(
        "E0916",
        "group_vars/all/cluster.txt",
        0,
        "sets kube_version, but Ansible ignores it because of its name or location",
        "move its content to group_vars/all/cluster.yml",
    ),
    reported(
        "W0126",
        "inventory.yml",
        9,
        "has w1 under children:, which is a group without hosts",
        "list a host under hosts:, or define an empty group as w1: {hosts: {}}",
    ),
    reported("W0127", "inventory.ini", 0, "has no hosts", "add hosts to it, or remove it from -i"),
    reported(
        "W0946",
        "inventory.ini",
        12,
        "has a comment after ansible_user, and Ansible reads it as part of the value",
        "move the comment to its own line",
    ),
]

RIGHT: dict[str, Callable[[], World]] = {}
