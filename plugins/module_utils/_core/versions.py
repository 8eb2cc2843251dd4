# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Supported versions of Kubernetes, etcd and containerd, and their compatibility rules.

Data from the Kubernetes sources is in releases.py. ``LAST_REVIEWED`` is the date on which the tables here were last
compared with upstream. A patch version in a table is the oldest acceptable patch of its release line.
"""

from __future__ import annotations

import re
from datetime import date
from typing import NamedTuple

from . import releases

LAST_REVIEWED = date(2027, 1, 8)

DEFAULT = "1.37.3"
"""The Kubernetes version for new clusters, used by the tests, the sample inventory and suggestions in messages."""
#: An older kubelet reports pods with a readiness or startup probe as not ready after each restart.
KUBELET_KEEPS_READINESS = "1.35"


class Version(NamedTuple):
    """A major.minor.patch version; compares as a tuple."""

    major: int
    minor: int
    patch: int

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}"

    @property
    def line(self) -> str:
        """The release line (major.minor), for example ``1.37``."""
        return f"{self.major}.{self.minor}"


class Components(NamedTuple):
    """kubeadm's image tags and version limits, valid from Kubernetes version ``since``.

    ``external_etcd`` is the oldest supported external etcd. ``upgrade`` is how many minor versions one upgrade may
    advance, and ``kubelet_skew`` how many a kubelet may be behind the API server.
    """

    since: Version
    etcd: str
    coredns: str
    pause: str
    external_etcd: Version
    upgrade: int
    kubelet_skew: int


class Release(NamedTuple):
    """One Kubernetes minor: end of life, what kubeadm deploys, and the oldest containerd patch of each line."""

    end_of_life: date
    components: tuple[Components, ...]
    containerd: tuple[Version, ...]


_LAST_PATCH = 999
_VERSION = re.compile(r"v?(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})")


def parse(text: str) -> Version | None:
    """Parse ``1.37.1`` (a leading ``v`` is allowed, as Kubernetes itself prints it); None for anything else."""
    match = _VERSION.fullmatch(text)
    return Version(int(match[1]), int(match[2]), int(match[3])) if match else None


def parse_package(text: str) -> Version | None:
    """Extract the upstream version from a package version such as ``1:2.3.7-1~debian.12``, or from ``v1.37.1``."""
    match = re.match(r"(?:\d+:)?v?(\d+)\.(\d+)\.(\d+)", text)
    return Version(int(match[1]), int(match[2]), int(match[3])) if match else None


def pattern_range(pattern: str) -> tuple[Version, Version] | None:
    """The oldest and the newest version that an apt pattern such as ``2.4.*`` can match; None without major.minor."""
    exact = parse_package(pattern)
    if exact is not None:
        return exact, exact
    line = re.match(r"(?:\d+:)?(\d+)\.(\d+)\.", pattern)
    return (Version(int(line[1]), int(line[2]), 0), Version(int(line[1]), int(line[2]), _LAST_PATCH)) if line else None


def _version(text: str) -> Version:
    version = parse(text)
    if version is None:
        raise ValueError(f"version table: '{text}' is not a version")
    return version


# The Kubernetes support matrix in containerd's RELEASES.md. Newer Kubernetes releases use the last row.
# For 1.37 containerd recommends 2.3 or 2.4, because 2.2 has reached its end of life; W0514 warns about that.
_CONTAINERD: dict[str, tuple[str, ...]] = {
    "1.31": ("1.6.34", "1.7.20", "2.0.0"),
    "1.32": ("1.6.36", "1.7.24", "2.0.1", "2.1.0"),
    "1.33": ("1.6.36", "1.7.24", "2.0.4", "2.1.0"),
    "1.34": ("1.6.39", "1.7.28", "2.0.6", "2.1.3"),
    "1.35": ("1.7.28", "2.1.5", "2.2.0"),
    "1.36": ("2.2.0", "2.3.0"),
}

_KUBEADM = tuple(
    Components(_version(since), etcd, dns, pause, _version(external.partition("-")[0]), int(upgrade), int(skew))
    for since, (etcd, dns, pause, external, upgrade, skew) in releases.KUBEADM.items()
)

RELEASES: dict[str, Release] = {
    line: Release(
        date.fromisoformat(end),
        tuple(row for row in _KUBEADM if row.since.line == line),
        tuple(_version(floor) for floor in _CONTAINERD.get(line, _CONTAINERD[max(_CONTAINERD)])),
    )
    for line, end in releases.END_OF_LIFE.items()
}

SUPPORTED: tuple[str, ...] = tuple(RELEASES)
"""The minor versions that the playbooks accept, the oldest first."""

ETCD_LINES: tuple[str, ...] = tuple(dict.fromkeys(row.etcd.rpartition(".")[0] for row in _KUBEADM))
"""etcd release lines in order; etcd is upgraded one line at a time."""

# Oldest etcd that can be upgraded to each release line (etcd.io, upgrade guides 3.6 and 3.7).
ETCD_UPGRADE_FLOORS: dict[str, Version] = {"3.6": _version("3.5.32"), "3.7": _version("3.6.11")}

# The releases of each line that have been a default, in ascending order. New clusters and upgrades get the last one.
# Running clusters, their bundles and their mirrors may have the others. All have a release archive.
ETCD_DEFAULTS: dict[str, tuple[Version, ...]] = {
    "3.5": (_version("3.5.33"), _version("3.5.37")),
    "3.6": (_version("3.6.14"), _version("3.6.18")),
    "3.7": (_version("3.7.1"), _version("3.7.3"), _version("3.7.5")),
}

# For each minor version, the first patch in which kubeadm rolls back etcd's data correctly (Kubernetes changelog).
ETCD_ROLLBACK_SINCE: dict[str, Version] = {"1.36": _version("1.36.7"), "1.37": _version("1.37.3")}

# Oldest patch of each etcd line without GHSA-6vch-q96h-7gc3 (unbounded TLS handshakes).
ETCD_SECURITY_FLOORS: dict[str, Version] = {
    "3.5": _version("3.5.33"),
    "3.6": _version("3.6.14"),
    "3.7": _version("3.7.1"),
}

CONTAINERD_END_OF_LIFE: dict[str, date] = {
    "1.6": date(2025, 8, 23),
    "1.7": date(2026, 9, 30),
    "2.0": date(2027, 3, 31),
    "2.1": date(2026, 7, 3),
    "2.2": date(2026, 11, 6),
    "2.3": date(2028, 4, 30),
    "2.4": date(2027, 5, 16),
}
"""End of life of the containerd lines (RELEASES.md)."""

CONTAINERD_LTS = (_version("1.6.0"), _version("1.7.0"), _version("2.3.0"))

CONTAINERD_CONFIG_MAJOR = 2
"""Older major versions of containerd cannot read the configuration that this collection writes."""

# First patch of each line whose default AppArmor profile allows signals between processes with stacked labels
# (contrib/apparmor/template.go).
_CONTAINERD_STACKED_LABELS = (_version("2.3.8"), _version("2.4.3"))

FAIL_CGROUP_V1_SINCE = "1.35"
"""From this minor on the kubelet does not start on cgroup v1 unless `failCgroupV1: false` is set."""

FLANNEL_IPV6_ONLY_SINCE = _version("0.15.0")
"""Older flannel does not support IPv6-only clusters."""


def minor_number(line: str) -> int:
    """The second number of a release line: ``1.37`` -> 37."""
    return int(line.split(".")[1])


def is_before(kubernetes: str, line: str) -> bool:
    """Whether a version is valid, and older than a release line such as ``1.34``."""
    version = parse(kubernetes)
    return version is not None and version < _version(f"{line}.0")


def components(version: Version) -> Components | None:
    """The components that this kubeadm version deploys; None for a minor that is not in the table."""
    release = RELEASES.get(version.line)
    if release is None:
        return None
    return [row for row in release.components if row.since <= version][-1]


def components_or_newest(version: Version | None) -> Components:
    """Like `components`, but falls back to the newest kubeadm for a minor that is not in the table."""
    return (components(version) if version else None) or _KUBEADM[-1]


def example(line: str) -> str:
    """An existing version of a supported release line, for use in messages."""
    return DEFAULT if DEFAULT.startswith(f"{line}.") else releases.READ[line].partition("-")[0]


def etcd_version(tag: str) -> Version | None:
    """The version in an etcd image tag: ``3.6.8-0`` -> 3.6.8."""
    return parse(tag.split("-")[0])


def etcd_tag(version: Version) -> str:
    """The tag of an etcd release in registry.k8s.io."""
    return f"{version}-0"


def etcd_intermediate(current: Version, target: Version) -> Version | None:
    """The patch release that etcd requires between these versions."""
    floor = ETCD_UPGRADE_FLOORS.get(target.line)
    return floor if floor and current.line == floor.line and current < floor else None


def containerd_accepted(kubernetes: Version, containerd: Version) -> bool:
    """Whether containerd's Kubernetes support matrix has this pair. Lines newer than the matrix are accepted."""
    release = RELEASES.get(kubernetes.line)
    return release is None or _meets_minimum(containerd, release.containerd)


def containerd_route(current: Version, target: Version) -> list[str]:
    """The release lines between two versions. Upstream supports steps to the next minor and to the next LTS release."""
    lines: list[str] = []
    step = current._replace(patch=0)
    while True:
        next_lts = dict(zip(CONTAINERD_LTS, CONTAINERD_LTS[1:])).get(step)
        next_minor = Version(2, 0, 0) if step.line == "1.7" else step._replace(minor=step.minor + 1)
        step = next_lts if next_lts and next_lts <= target else next_minor
        if step[:2] >= target[:2] or (step.major < target.major and step > CONTAINERD_LTS[-1]):
            return lines
        lines.append(step.line)


def containerd_end_of_life(containerd: Version, today: date) -> date | None:
    """The end of life of this containerd's line, if that day has passed."""
    end_of_life = CONTAINERD_END_OF_LIFE.get(containerd.line)
    return end_of_life if end_of_life is not None and today > end_of_life else None


def containerd_allows_stacked_labels(containerd: Version) -> bool:
    """Whether processes in a container can signal each other on a kernel that stacks AppArmor labels."""
    return _meets_minimum(containerd, _CONTAINERD_STACKED_LABELS)


def _meets_minimum(version: Version, floors: tuple[Version, ...]) -> bool:
    """Whether the version is at least the minimum for its release line, or the highest minimum if it has none."""
    return version >= next((floor for floor in floors if floor.line == version.line), max(floors))


def upgrade_problem(current: Version, target: Version) -> str | None:
    """Why kubeadm must not upgrade a cluster from `current` to `target`. None if it may, or if nothing changes.

    Rules of kubeadm and the version skew policy: no downgrade, not even of a patch; no skipping of minor versions.
    """
    if target < current:
        return "downgrades are not supported"
    max_minors = components_or_newest(target).upgrade
    if target.major != current.major or target.minor - current.minor > max_minors:
        step = "one minor version" if max_minors == 1 else f"{max_minors} minor versions"
        return f"upgrade {step} at a time; go to {current.major}.{current.minor + max_minors}.x first"
    return None


def kubelet_problem(api_server: Version, kubelet: Version) -> str | None:
    """Why this kubelet must not be used with this API server. None if it may."""
    if kubelet[:2] > api_server[:2]:
        return "the kubelet must not be newer than the API server"
    skew = components_or_newest(api_server).kubelet_skew
    if api_server.major != kubelet.major or api_server.minor - kubelet.minor > skew:
        return f"the kubelet may be at most {skew} minor versions older than the API server"
    return None


def etcd_upgrade_problem(current: Version, target: Version) -> str | None:
    """Why etcd must not be upgraded from `current` to `target`. None if its upgrade guide allows it."""
    if target[:2] < current[:2]:
        return "etcd cannot be downgraded to an older minor version by replacing the binary"
    if target.line == current.line:
        return None
    next_line = f"{current.major}.{current.minor + 1}"
    if below_etcd_floor(current, next_line):
        return f"first upgrade to {ETCD_UPGRADE_FLOORS[next_line]} or later"
    if target.line != next_line:
        return f"upgrade one minor version at a time; go to {next_line}.x first"
    return None


def below_etcd_floor(current: Version, line: str) -> bool:
    """Whether etcd needs a later patch than `current` before it is upgraded to `line`."""
    floor = ETCD_UPGRADE_FLOORS.get(line)
    return floor is not None and current < floor


def rolls_back_etcd(target: Version) -> bool:
    """Whether kubeadm of this version can roll back a failed etcd upgrade."""
    return target >= ETCD_ROLLBACK_SINCE.get(target.line, min(ETCD_ROLLBACK_SINCE.values()))


def upgrade_path(current: Version, target: Version) -> list[str]:
    """The upgrades from `current` to `target`, one minor at a time: ``["1.36", "1.37.1"]`` for 1.35.4 -> 1.37.1.

    For an intermediate minor version, use its latest patch. The last item is the target. Empty if the cluster already
    has that version. Raises ValueError for a downgrade or another major version.
    """
    if target.major != current.major or target < current:
        raise ValueError(f"no upgrade path from {current} to {target}: downgrades are not supported")
    if target == current:
        return []
    intermediate_minors = range(current.minor + 1, target.minor)
    return [f"{target.major}.{minor}" for minor in intermediate_minors] + [str(target)]
