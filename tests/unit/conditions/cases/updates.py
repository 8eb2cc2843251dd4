# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pending reboots and an outdated containerd."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import Case, World, fact


def containerd(*newer: str, today: date = date.min, **variables: str) -> Callable[[World], None]:
    def happens(world: World) -> None:
        world.facts["w1"]["runtime_versions"] = {"installed": "2.3.7-1", "newer": newer}
        world.inventory = Inventory({}, {"w1": variables}, today=today)

    return happens


CASES = (
    Case("RotationFinished", "", "switch", fact("cp2", "rotation", {"names": ["ca"], "finished": "trust"}), WARNING),
    Case("RotationFinished", "", "ca,etcd-ca", fact("cp2", "revived_keys", ["ca", "etcd-ca"])),
    Case("NoRebootPending", "lb1", "reboot", fact("lb1", "reboot_reason", "requested by dbus"), WARNING),
    Case("ContainerdIsCurrent", "w1", "2.3.8-1", containerd("2.4.3-1", "2.3.8-1"), WARNING),
    Case("ContainerdIsCurrent", "w1", "2.4.3-1", containerd("2.4.3-1", kube_containerd_version="2.4.*"), WARNING),
    Case("ContainerdIsCurrent", "w1", "2.3.7*", containerd("2.3.8-1", kube_containerd_version="2.3.7*"), WARNING),
    Case("ContainerdIsCurrent", "w1", "continues with 2.4.3-1", containerd("2.4.3-1"), WARNING),
    Case("ContainerdIsCurrent", "w1", "end-of-life", containerd("2.4.3-1", today=date.max), WARNING),
)
