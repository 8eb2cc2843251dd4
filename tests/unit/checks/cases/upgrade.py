# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/upgrade.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    cluster_at,
    etcd_runs,
    grouped,
    joins,
    node_versions,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    clusters,
    deployed,
)

WRONG = [
    Case(
        "E0504",
        cluster_at("1.35.9"),
        "kube_version",
        "1.35.9: upgrade one minor version at a time; go to 1.36.x first",
        upgrading,
        fix=value("kube_version", "1.36.7"),
    ),
    Case(
        "E0505",
        value("kube_version", "1.36.3"),
        "kube_version",
        "run upgrade.yml -e kube_confirm_upgrade=kubernetes",
        lambda: upgrading("1.36.7"),
    ),
    Case(
        "E0505",
        value("kube_version", "1.35.9"),
        "kube_version",
        "only patch upgrades can be undone",
        lambda: upgrading("1.36.7"),
    ),
    Case("E0505", value("kube_version", "1.37.0"), "kube_version", "is older than the cluster (1.37.1)", deployed),
    Case(
        "E0507",
        node_versions(cp1="1.37.1"),
        "kube_version",
        "cp2 is at 1.36.4",
        lambda: upgrading("1.36.7"),
        fix=repaired,
    ),
    Case(
        "E0507",
        node_versions(cp2="1.36.4"),
        "kube_version",
        "set kube_version to '1.37.1', then run upgrade.yml",
        deployed,
        fix=repaired,
    ),
    # kubeadm was interrupted on the first control plane, and the cluster's configuration has the new version already.
    Case(
        "E0507",
        node_versions(cp1="1.36.4", cp2="1.36.4", cp3="1.36.4"),
        "kube_version",
        "cp1 is at 1.36.4",
        deployed,
        fix=repaired,
    ),
    Case(
        "E0508",
        etcd_runs("3.5.16"),
        "etcd member cp1",
        "3.5.16 cannot be upgraded to 3.7.0, which comes with Kubernetes 1.37.3",
        upgrading,
        fix=etcd_runs("3.6.14"),
    ),
    Case(
        "E0508",
        etcd_runs("3.5.16"),
        "etcd member cp1",
        "first upgrade to 3.5.32 or later",
        upgrading,
        fix=etcd_runs("3.6.14"),
    ),
    Case(
        "E0508",
        etcd_runs("3.5.33"),
        "etcd member cp1",
        "3.6.x first",
        upgrading,
        fix=etcd_runs("3.6.14"),
    ),
    Case(
        "W0509",
        lambda made: made.facts["cp1"]["cluster"]["etcd"]["members"][0].update(version="3.5.24"),  # the others have 3.6
        "etcd member cp1",
        "first upgrade to 3.5.32 or later",
        lambda: upgrading("1.36.7"),
        fix="the warning stays: the snapshot is for the case that the step fails",
    ),
    Case(
        "E0510",
        both(joins("w9"), value("kube_version", "1.36.4")),
        "w9",
        "would join with Kubernetes 1.36.4, but the cluster runs 1.37.1. Fix: set kube_version to '1.37.1'",
        deployed,
    ),
    Case("E0511", value("kube_version", "1.37.2"), "kube_version", "run upgrade.yml", deployed),
    Case("E0513", node_versions(w1="1.33.0"), "node w1", "at most 3 minor", upgrading, fix=repaired),
    Case("E0513", node_versions(w1="1.38.0"), "node w1", "must not be newer", upgrading, fix=repaired),
    Case(
        "W0516",
        value("kube_version", "1.37.2"),
        "kube_version",
        "use 1.37.3 or later",
        upgrading,
        fix=value("kube_version", "1.37.3"),
    ),
    Case(
        "W0516",
        value("kube_version", "1.36.6"),
        "kube_version",
        "docs/upgrade.md explains how to restore the data",
        lambda: upgrading("1.36.7"),
        fix=value("kube_version", "1.36.7"),
    ),
    Case(
        "E1010",
        lambda w: [c["nodes"][4].update(ready=False) for c in clusters(w)],
        "node w2",
        "is NotReady",
        upgrading,
        repaired,
    ),
    Case(
        "E1030",
        joins("w3"),
        "w3",
        "kube_version to '1.36.4'",
        upgrading,
        fix=grouped("kube_node", "w1", "w2"),
    ),
]

RIGHT = {
    "an upgrade of a patch": lambda: upgrading("1.36.7"),
    "an upgrade begun before": lambda: changed(upgrading, node_versions(cp1="1.37.3")),
    "kubelets three minors behind": lambda: changed(upgrading, node_versions(w1="1.34.0")),
    "an upgrade from etcd's floor": lambda: changed(upgrading, etcd_runs("3.6.11")),
}
