# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What checks/sources.py says of files that Ansible could not read. plugin_utils/test_inventory_sources.py has more."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.module_utils.inventory.model import Unread
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World


def left_out(file: str, line: int, wrong: str, fix: str = "", text: str = "", code: str = "0118") -> Change:
    """Ansible could not read this, so that groups and variables are missing too."""

    def change(made: World) -> None:
        made.raw.unread = (Unread(file, line, wrong, fix, text, code),)
        made.raw.groups.clear()
        made.raw.values.clear()

    return change


def noted(code: str, line: int, wrong: str, fix: str) -> Case:
    """Ansible has read the whole inventory, but perhaps not as it was meant."""
    part = Unread("inventory.yml" if code == "0126" else "inventory.ini", line, wrong, fix, code=code)
    return Case(code, lambda made: setattr(made.raw, "unread", (part,)), part.file, wrong, fix=READ_AGAIN)


BLANKS = "Expected key=value host variable assignment, got: ansible_host"

READ_AGAIN = "Ansible reads the files in the next run"

WRONG = [
    Case(
        "0118",
        left_out("inventory.ini", 7, BLANKS, text="cp2 ansible_host = 10.0.0.12"),
        "inventory.ini line 7",
        "write ansible_host=VALUE without blanks",
        fix=READ_AGAIN,
    ),
    Case(
        "0118",
        left_out("inventory.ini", 7, "host range must specify end value.", text="cp[1:]"),
        "inventory.ini line 7",
        "cannot be read: host range must specify end value. Fix: write a range like cp[1:3].",
        fix=READ_AGAIN,
    ),
    Case(
        "0119",
        left_out("inventory.ini", 0, "does not exist", "name an inventory that exists", code="0119"),
        "inventory.ini",
        "does not exist",
        fix=READ_AGAIN,
    ),
    Case(
        "0120",
        left_out("cloud.yml", 0, "configures a plugin that failed", "run ansible-inventory", code="0120"),
        "cloud.yml",
        "configures a plugin that failed",
        fix=READ_AGAIN,
    ),
    Case(
        "0916",
        left_out(
            "group_vars/all/cluster.txt",
            0,
            "is not read by Ansible because of its name, and sets kube_version",
            "write that into group_vars/all.yml",
            code="0916",
        ),
        "group_vars/all/cluster.txt",
        "sets kube_version",
        fix=READ_AGAIN,
    ),
    noted("0126", 9, "has w1 under children:, which is a group without hosts", "write a host under hosts:"),
    noted("0127", 0, "has no hosts", "write hosts into it, or leave it out"),
    noted("0128", 0, "was not checked for parts that Ansible left out", "read Ansible's own warnings"),
    noted("0946", 12, "has a comment after ansible_user", "move the comment to its own line"),
]

RIGHT: dict[str, Callable[[], World]] = {}
