# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks of the variables of kubeconfigs."""

import re
from collections.abc import Iterator

from ...module_utils._api import users
from .._inventory.model import Inventory
from .._plan.endpoint import split_host_port
from .common import Rule, about, is_host
from .findings import Finding

_OBJECT_NAMES = {
    "kube_user_role": ("ClusterRole", re.compile(r"\w[^\s/%,]*")),
    "kube_user_namespace": ("namespace", re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")),
}


def check_name(inventory: Inventory) -> Iterator[Finding]:
    """Check the name only if it is used: inventories of other tools set kube_user for other purposes."""
    is_used = inventory.text("kube_user_role") or inventory.flag("kube_user_revoke")
    if is_used and not users.NAME.fullmatch(inventory.text("kube_user")):
        fix = "pass -e kube_user=NAME, with up to 40 letters, digits and . _ @ -"
        yield about(inventory, "E0740", "kube_user", "is not a valid user name", fix)


def check_object_names(inventory: Inventory) -> Iterator[Finding]:
    for name, (kind, pattern) in _OBJECT_NAMES.items():
        if inventory.text(name) and not pattern.fullmatch(inventory.text(name)):
            fix = f"choose one from kubectl get {kind.lower()}s"
            yield about(inventory, "E0741", name, f"is not a valid {kind} name", fix)


def check_lifetime(inventory: Inventory) -> Iterator[Finding]:
    if users.lifetime_seconds(inventory.text("kube_user_lifetime")) is None:
        fix = "use minutes, hours or days, such as 30m, 8h or 7d"
        yield about(inventory, "E0742", "kube_user_lifetime", "is not a duration between 10m and 365d", fix)


def check_endpoint(inventory: Inventory) -> Iterator[Finding]:
    name, fix = "kube_kubeconfig_endpoint", "use the form host:port, such as api.example.com:6443"
    try:
        if inventory.text(name) and not is_host(split_host_port(inventory.text(name))[0]):
            yield about(inventory, "E0401", name, "has no valid IP address or DNS name", fix)
    except ValueError as error:
        yield about(inventory, "E0401", name, str(error), fix)


INVENTORY_RULES: tuple[Rule[Inventory], ...] = (
    Rule("E0740", check_name),
    Rule("E0741", check_object_names),
    Rule("E0742", check_lifetime),
    Rule("E0401", check_endpoint),
)
