# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/lists.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, FLAGS, MANAGER, line, of
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, KUBELET, Case, both, fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

PLUGINS = "enable-admission-plugins="
MEMORY = {"evictionHard": {"memory.available": "500Mi"}}
EVERY_SIGNAL = (
    "memory.available<1Gi,nodefs.available<9%,nodefs.inodesFree<5%,imagefs.available<9%,imagefs.inodesFree<5%"
)

WRONG = [
    of("W0851", API, f"{PLUGINS}AlwaysPullImages", "NodeRestriction", f"{PLUGINS}NodeRestriction,AlwaysPullImages"),
    of("W0851", MANAGER, "controllers=*,-ttl", "bootstrapsigner", "controllers=*,-ttl,bootstrapsigner,-tokencleaner"),
    of("W0851", CONF, {"apiServer": {"extraArgs": line("requestheader-allowed-names=a")}}, "front-proxy-client", {}),
    of("W0851", KUBELET, MEMORY, "nodefs.available", {**MEMORY, "mergeDefaultEvictionSettings": True}),
    of("W0852", FLAGS, "eviction-hard=memory.available<1Gi", "nodefs.available", f"eviction-hard={EVERY_SIGNAL}"),
    of("W0852", MANAGER, "controllers=*,-bootstrapsigner,tokencleaner", "bootstrapsigner", ""),
    of("W0852", MANAGER, "controllers=*,bootstrapsigner,tokencleaner,-csrapproving", "csrapproving", ""),
    Case(
        "E0821",
        both(
            value(KUBELET, MEMORY),
            fact("w1", "configuration", "kubelet", MEMORY),
            fact("w1", "disk", "/var/lib/containerd", "available_mib", 7000),
        ),
        "w1 /var/lib/containerd",
        "imagefs.available<15%",
        deployed,
        value(KUBELET, {"evictionHard": {**MEMORY["evictionHard"], "imagefs.available": "1Gi"}}),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "defaults that are turned off on purpose": lambda: (
        world()
        .set(API, line(f"{PLUGINS}AlwaysPullImages disable-admission-plugins=NodeRestriction"))
        .set(KUBELET, {**MEMORY, "mergeDefaultEvictionSettings": False})
    ),
    "a list in two flags": lambda: world().set(API, line(f"{PLUGINS}AlwaysPullImages {PLUGINS}NodeRestriction")),
    "controllers by their full names": lambda: world().set(
        MANAGER, line("controllers=*,bootstrap-signer-controller,token-cleaner-controller")
    ),
}
