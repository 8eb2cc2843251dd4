# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and borderline clusters for _checks/running_nodes.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.host_state import Observed, classify
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    KUBELET,
    Case,
    args,
    both,
    changed,
    fact,
    repaired,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed

FLAGS = "kube_kubelet_extra_args"


def damaged(host: str, *missing: str, embedded: bool = False) -> Change:
    files, manifests = (paths.WORKER_FILES, ()) if host == "w1" else (paths.ALL_FILES, paths.KUBEADM_MANIFESTS)
    state = classify(Observed(frozenset(files) - {*missing, paths.BOOTSTRAP_CONF}, manifests, embedded))
    return lambda made: made.facts[host]["kubeadm"].update(state=state.state, reasons=list(state.reasons))


def not_ready(made: World) -> None:
    next(node for node in next(clusters(made))["nodes"] if node["name"] == "w1")["ready"] = False


def last_member(**status: object) -> Change:
    return lambda made: next(clusters(made))["etcd"]["members"][-1].update(status)


def after_restore(made: World) -> None:
    made.raw.deferred = {"operation": "after_restore"}


def confirm(host: str) -> Change:
    return value("kube_confirm_rejoin", host)


EMBEDDED, NO_KEY = damaged("w1", embedded=True), damaged("cp3", f"{paths.PKI}/sa.key")
OTHER_PORT = both(fact("w1", "ports", {}), fact("w1", "configuration", "kubelet", {"port": 10251}))
RENAMED = fact("w1", "hostname", "dhcp-21")
STATIC_CPU = value(KUBELET, {"cpuManagerPolicy": "static", "reservedSystemCPUs": "0"})
STATIC_MEMORY = value(
    FLAGS, [*args("memory-manager-policy", value="Static"), *args("reserved-memory", value="0:memory=100Mi")], "w1"
)
CHECKPOINTS = fact("w1", "manager_policies", {"cpu": "none", "memory": "None"})
NO_CHECKPOINTS = fact("w1", "manager_policies", {})

WRONG = [
    Case("E1390", EMBEDDED, "w1", paths.KUBELET_CERTIFICATE, deployed, (repaired, confirm("w1"))),
    *(
        Case("E1390", damaged("w1", path), "w1", f"missing files: {path}", deployed, repaired)
        for path in paths.WORKER_FILES
    ),
    Case("E1390", both(EMBEDDED, confirm("w2")), "w1", "kube_confirm_rejoin=w1", deployed, confirm("w1")),
    Case("E1390", both(EMBEDDED, OTHER_PORT), "w1", "Ready", deployed, repaired),
    Case("E1390", damaged("cp3", embedded=True), "cp3", paths.KUBELET_CERTIFICATE, deployed, repaired),
    Case("E1390", NO_KEY, "cp3", "sa.key", deployed, repaired),
    Case("W1391", RENAMED, "w1", "--hostname-override=w1", deployed, repaired),
    Case("E1392", both(CHECKPOINTS, STATIC_CPU), "w1", "cpu_manager_state", deployed, NO_CHECKPOINTS),
    Case("E1392", both(CHECKPOINTS, STATIC_MEMORY), "w1", "memory_manager_state", deployed, NO_CHECKPOINTS),
]

RIGHT = {
    "a reinstalled host whose Node is still Ready": lambda: changed(deployed, reset("w1")),
    "a killed join on a host whose old Node is still Ready": lambda: changed(
        deployed, damaged("w1", paths.KUBELET_CONF), fact("w1", "ports", {})
    ),
    "a killed join that left an etcd learner": lambda: changed(deployed, NO_KEY, last_member(is_learner=True)),
    "a killed join that left its bootstrap kubeconfig": lambda: changed(
        deployed, fact("w1", "kubeadm", "state", "partial"), fact("w1", "kubeadm", "leftovers", [paths.BOOTSTRAP_CONF])
    ),
    "a damaged node after a restore": lambda: changed(deployed, EMBEDDED, after_restore),
    "a damaged node that is NotReady": lambda: changed(deployed, EMBEDDED, not_ready),
    "a new host name on a node whose name is pinned": lambda: changed(
        deployed, RENAMED, fact("w1", "configuration", "kubelet_flags", ["--hostname-override=w1"])
    ),
    "unchanged resource manager policies": lambda: changed(deployed, CHECKPOINTS, value(KUBELET, {"maxPods": 50})),
}
