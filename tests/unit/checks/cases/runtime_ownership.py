# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/runtime_ownership.py. adoption/test_real_clusters.py has the hand-over."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

DEBIANS = fact("w1", "packages", {"containerd": {"version": "1.6.20~ds1-1+deb12u1", "status": "ii"}})
STABLE = fact(
    "w1", "packages", {f"{one}-stable": {"version": "2.2.2", "status": "ii"} for one in ("containerd", "runc")}
)
SERVING = both(DEBIANS, fact("w1", "images", []))
REMOVED, PLACE = fact("w1", "packages", {}), "w1 the distribution's containerd"

WRONG = [
    Case(
        "E0512",
        fact("w1", "versions", "containerd", "1.7.28"),
        "w1 containerd",
        "is too old",
        upgrading,
        fix=fact("w1", "versions", "containerd", "2.4.3"),
    ),
    Case("E1054", DEBIANS, f"{PLACE} 1.6.20", "does not serve the CRI", fix=REMOVED),
    Case("E1054", STABLE, f"{PLACE} 2.2.2", "containerd-stable runc-stable)", fix=REMOVED),
    Case(
        "E1054",
        both(SERVING, fact("w1", "theirs", {"containerd_cgroupfs": True})),
        f"{PLACE} 1.6.20",
        "SystemdCgroup",
        fix=REMOVED,
    ),
    Case(
        "W1058",
        both(DEBIANS, value("kube_containerd_config", {"oom_score": 1})),
        f"{PLACE} 2.3.7",
        "kube_containerd_config",
        deployed,
        fix=REMOVED,
    ),
]

RIGHT = {"a new node with the distribution's containerd": lambda: changed(world, SERVING)}
