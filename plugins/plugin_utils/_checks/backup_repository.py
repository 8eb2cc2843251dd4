# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the settings of the restic repository. No value is shown, because each may contain a credential."""

from collections.abc import Iterator

from ...module_utils._backup import restic
from .._inventory.model import Inventory
from .._plan import snapshots
from .common import Rule, about
from .findings import Finding


def check_repository(inventory: Inventory) -> Iterator[Finding]:
    """Check the URL, the credentials and the retention policy."""
    repository = snapshots.repository(inventory)
    for name, problem in repository.problems() if repository else ():
        yield about(
            inventory,
            "E0730",
            restic.variable(name),
            problem,
            "correct the value; see docs/backup.md for examples",
            observed="",
        )


def check_restore_source(inventory: Inventory) -> Iterator[Finding]:
    """Check that a restore from the repository has a repository, and no second source."""
    name = "kube_restore_from_repository"
    if inventory.text(name) and inventory.text("kube_restore_backup"):
        yield about(inventory, "E0731", name, "cannot be combined with kube_restore_backup", "set only one of them")
    elif inventory.text(name) and not inventory.text("kube_backup_repository"):
        yield about(inventory, "E0731", name, "needs a repository", "set kube_backup_repository")


INVENTORY_RULES = (Rule("E0730", check_repository), Rule("E0731", check_restore_source))
