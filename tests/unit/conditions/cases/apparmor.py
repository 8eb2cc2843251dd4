# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""AppArmor denies signals inside containers."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.module_utils.conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import Case, World


def exposed(restricted: bool, stacked: int) -> Callable[[World], object]:
    """Give w1 a containerd with the old profile. w2 has one too, but is not affected."""

    def happens(world: World) -> None:
        world.facts["w1"]["apparmor"] = {"containerd": "2.3.6", "restricted": restricted, "stacked": stacked}
        world.facts["w2"]["apparmor"] = {"containerd": "2.3.6", "restricted": False, "stacked": 0}

    return happens


CASES = (
    Case("ContainersCanSignal", "w1", "containerd 2.3.6", exposed(True, 7)),
    Case("ContainersCanSignal", "w1", "2 processes", exposed(False, 2)),
    Case("ContainersCanSignal", "w1", "apparmor_restrict_unprivileged_unconfined is 1", exposed(True, 0), WARNING),
)
