# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/releases.py."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, ipv6
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

WRONG = [
    Case(
        "E0533",
        lambda made: made.set("kube_version", "1.31.4").set("kube_hardening", "cis").on(date(2025, 1, 1)),
        "kube_hardening",
        "1.32",
        fix=value("kube_version", "1.35.4"),
    ),
    Case("E0502", value("kube_version", "1.x"), "kube_version", "'1.x'"),
    Case("E0502", value("kube_version", "1.37"), "kube_version", "X.Y.Z"),
    Case("E0502", value("kube_version", 1.37), "kube_version", "X.Y.Z"),
    Case("E0502", value("kube_version", "1.37.01"), "kube_version", "X.Y.Z"),
    Case("E0502", value("kube_version", "latest"), "kube_version", "is not a version"),
    Case("E0503", value("kube_version", "1.28.3"), "kube_version", "'1.28.3'"),
    Case("E0503", value("kube_version", "1.99.0"), "kube_version", "set kube_allow_untested_version: true"),
    Case(
        "W0506",
        lambda w: [w.set("kube_version", "1.35.9"), w.on(date(2027, 3, 1))],
        "kube_version",
        "2027-02-28",
        fix=value("kube_version", "1.37.1"),
    ),
    Case(
        "E0512",
        value("kube_containerd_version", "1.6.*"),
        "kube_containerd_version",
        "is too old for Kubernetes 1.37.1",
    ),
    Case(
        "E0512",
        value("kube_containerd_version", "1.7.*"),
        "kube_containerd_version",
        "containerd 2 or later",
        lambda: world().set("kube_version", "1.35.4"),
    ),
    Case("E0512", value("kube_containerd_version", "2.1.9-1"), "kube_containerd_version", "is too old"),
    Case("W0514", value("kube_containerd_version", "2.2.*"), "kube_containerd_version", "2026-11-06"),
    Case("E0515", value("kube_containerd_version", "newest one"), "kube_containerd_version", "'newest one'"),
    Case("E0515", value("kube_containerd_version", "2.3"), "kube_containerd_version", "Fix: set it to '2.3.*'"),
    Case("E0515", value("kube_containerd_version", "v2.3.7"), "kube_containerd_version", "Fix: set it to '2.3.7*'"),
    Case(
        "W0518",
        value("kube_package_repository", "https://pkgs.k8s.io/core:/stable:/v1.36/deb/"),
        "kube_package_repository",
        "Kubernetes 1.36",
        fix=value("kube_package_repository", "https://pkgs.k8s.io/core:/stable:/v{minor}/deb/"),
    ),
    Case("E0515", value("kube_flannel_version", "v0.28"), "kube_flannel_version", "X.Y.Z"),
    Case(
        "E0515",
        both(value("kube_network_plugin", "cilium"), value("kube_cilium_version", "1.20")),
        "kube_cilium_version",
        "such as '1.20.6'",
        fix=value("kube_cilium_version", "v1.20.6"),
    ),
    Case(
        "E0806",
        both(
            value("kube_flannel_version", "0.14.0"),
        ),
        "kube_flannel_version",
        "0.15.0",
        ipv6,
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "versions as Kubernetes prints them": lambda: (
        external_etcd()
        .set("kube_version", "v1.37.1")
        .set("kube_flannel_version", "v0.28.9")
        .set("kube_etcd_version", "v3.7.1")
    ),
    "the oldest supported Kubernetes": lambda: world().set("kube_version", "1.35.0"),
    "a Kubernetes of the future, allowed": lambda: (
        world().set("kube_version", "1.40.0").set("kube_allow_untested_version", True)
    ),
    "any containerd": lambda: world().set("kube_containerd_version", "*"),
    "an exact containerd package": lambda: world().set("kube_containerd_version", "2.3.4-1~debian.12~bookworm"),
    "the next containerd": lambda: world().set("kube_containerd_version", "2.5.*"),
    "the repository of this minor": lambda: world().set("kube_package_repository", "https://example.com/v1.37/deb/"),
}
