# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Invalid hooks, and hosts that cannot be patched."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import MAINTAIN
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Source
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, repaired, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

VALID = value("kube_hooks", {"before_drain": "/srv/hooks/silence.yml"})


def patching() -> World:
    made = deployed()
    made.purpose, made.raw.deferred = MAINTAIN, {"operation": "patch"}
    return made


def missing_file(made: World) -> None:
    made.set("kube_hooks", {"after_drain": "ceph.yml"})
    made.raw.sources["ceph.yml"] = Source(problem="is not the absolute path of a file on the controller")


def missing_module(made: World) -> None:
    made.set("kube_hooks", {"before_uncordon": "/srv/hooks/storage.yml"})
    made.raw.sources["/srv/hooks/storage.yml"] = Source(unresolved=("kubernetes.core.k8s_info",))


WRONG = [
    Case("E1100", value("kube_hooks", {"pre_drain": "/srv/hooks/silence.yml"}), "kube_hooks", "pre_drain", fix=VALID),
    Case("E1101", missing_file, "kube_hooks", "ceph.yml", fix=VALID),
    Case("E1101", value("kube_hooks", {"after_drain": [{"ping": None}]}), "kube_hooks", "after_drain", fix=VALID),
    Case("E1102", reset("w2"), "w2", "--limit '!w2'", patching, fix=repaired),
    Case("W1173", missing_module, "kube_hooks", "ansible-galaxy collection install kubernetes.core", fix=VALID),
    Case("E1174", missing_module, "kube_hooks", "kubernetes.core.k8s_info", patching, fix=VALID),
]

RIGHT = {"several hooks on one host": lambda: world().set("kube_hooks", {"after_join": ["/a.yml", "/b.yml"]}, "w1")}
