# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the versions in the inventory are valid, supported and work together."""

import re
from collections.abc import Iterator

from ...module_utils._core import versions
from .._inventory import cis
from .._inventory.accepted import Table, accepted
from .._inventory.model import Inventory
from .._inventory.values import show
from .._inventory.variables import default_of
from .._plan import hardening
from .common import Rule, about
from .findings import Finding
from .proposals import correction_fix, short

_UPGRADE_GUIDE = "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/"
_MINOR_IN_URL = re.compile(r"/v(1\.\d+)(?:/|$)")
_PACKAGE_PATTERN = re.compile(r"[0-9*?\[][A-Za-z0-9.+~:*?\[\]-]*(?<!\.)")


def target(inventory: Inventory) -> versions.Version | None:
    """The desired Kubernetes version, None if it is not valid."""
    return versions.parse(inventory.text("kube_version"))


def untested(inventory: Inventory, code: str, program: str, newest: str, product: str) -> Iterator[Finding]:
    """Warn if upstream has tested `program` only up to Kubernetes `newest`. The fix suggests updating `product`."""
    desired = target(inventory)
    if desired and desired.minor > versions.minor_number(newest):
        problem = f"is newer than {newest}, the last Kubernetes version that {program} is tested with"
        fix = f"check for a newer {product} first, or try it on a test cluster"
        yield about(inventory, code, "kube_version", problem, fix)


def accepted_by(inventory: Inventory) -> Table:
    """The settings that kube_version accepts: an empty table if it is untested, the newest table if it is invalid."""
    desired = target(inventory)
    return accepted(desired.line if desired else versions.SUPPORTED[-1])


def check_kubernetes_version(inventory: Inventory) -> Iterator[Finding]:
    """Check that the Kubernetes version has the form X.Y.Z, is supported, and has not reached end of life."""
    text = inventory.text("kube_version")
    version = versions.parse(text)
    if not text:
        return
    if version is None:
        found = re.search(r"\d+\.\d+(\.\d+)?", short(text))  # 1.36, v1.36.x or 1.36.3-1.1
        suggestion = found[0] if found else ""
        suggestion = versions.example(suggestion) if suggestion in versions.SUPPORTED else suggestion
        fix = f"use a version such as '{suggestion if _is_supported(suggestion) else versions.DEFAULT}'"
        yield about(inventory, "E0502", "kube_version", "is not a version of the form X.Y.Z", fix)
        return
    release = versions.RELEASES.get(version.line)
    if version.line not in versions.SUPPORTED:
        supported = ", ".join(versions.SUPPORTED)
        problem = f"is not supported by this collection (supported minor versions: {supported})"
        fix = f"use a supported version, such as '{versions.DEFAULT}'"
        if versions.is_before(text, versions.SUPPORTED[0]):
            fix += f"; for a running cluster, {manual_route(version)}"
        yield about(inventory, "E0503", "kube_version", problem, fix)
    elif release is not None and inventory.today > release.end_of_life:
        problem = f"reached end of life on {release.end_of_life}"
        yield about(inventory, "W0506", "kube_version", problem, "plan an upgrade to a maintained minor version")


def manual_route(current: versions.Version) -> str:
    """How a cluster reaches the oldest supported version."""
    lines = (f"1.{minor}" for minor in range(current.minor + 1, versions.minor_number(versions.SUPPORTED[0]) + 1))
    return f"run backup.yml, then upgrade with kubeadm to {', then '.join(lines)} ({_UPGRADE_GUIDE})"


def check_features(inventory: Inventory) -> Iterator[Finding]:
    """Check for features that this Kubernetes version lacks. Add-ons, flags and fields have their own checks."""
    if versions.is_before(inventory.text("kube_version"), "1.32") and hardening.is_enabled(inventory, cis.ANONYMOUS):
        problem = f"has the item {cis.ANONYMOUS}, which needs Kubernetes 1.32 or later"
        yield about(inventory, "E0533", "kube_hardening", problem, "list it in kube_hardening_skip, or upgrade first")


def _is_supported(text: str) -> bool:
    version = versions.parse(text)
    return version is not None and version.line in versions.SUPPORTED


def check_containerd_version(inventory: Inventory) -> Iterator[Finding]:
    """Check that the containerd version is a version pattern, and works with this Kubernetes version."""
    name = "kube_containerd_version"
    for host in inventory.holders(name):
        pattern = inventory.text(name, host)
        if not _is_package_version(pattern):
            stripped = re.sub(r"^v(?=[0-9])|\.$", "", pattern.strip(" '\""))
            candidates = (stripped, f"{stripped}{'*' if stripped.count('.') == 2 else '.*'}")
            fix = f"set it to '{next((one for one in candidates if _is_package_version(one)), default_of(name))}'"
            problem = "is neither a full package version nor a pattern that ends in *"
            yield about(inventory, "E0515", name, problem, fix, host=host)
        else:
            yield from _check_containerd_release(inventory, host, pattern)


def _is_package_version(pattern: str) -> bool:
    """Whether a version can match the pattern: it has a wildcard, or a package revision after a dash."""
    return bool(_PACKAGE_PATTERN.fullmatch(pattern)) and any(sign in pattern for sign in "*?[-")


def _check_containerd_release(inventory: Inventory, host: str, pattern: str) -> Iterator[Finding]:
    name = "kube_containerd_version"
    desired = target(inventory)
    matched = versions.pattern_range(pattern)
    if desired is None or matched is None:
        return
    newest, fix = matched[1], f"set it to '{default_of(name)}'"
    if not versions.containerd_accepted(desired, newest):
        minimums = ", ".join(str(floor) for floor in versions.RELEASES[desired.line].containerd)
        problem = f"is too old for Kubernetes {desired} (minimum supported versions: {minimums})"
        yield about(inventory, "E0512", name, problem, fix, host=host)
    elif newest.major < versions.CONTAINERD_CONFIG_MAJOR:
        major = versions.CONTAINERD_CONFIG_MAJOR
        problem = f"is too old: this collection's configuration requires containerd {major} or later"
        yield about(inventory, "E0512", name, problem, fix, host=host)
    end_of_life = versions.containerd_end_of_life(newest, inventory.today)
    if end_of_life:
        yield about(inventory, "W0514", name, f"reached end of life on {end_of_life}", fix, host=host)


def check_package_repository(inventory: Inventory) -> Iterator[Finding]:
    """Warn if the package repository is for another minor version. Hosts that have the packages still work."""
    name, desired = "kube_package_repository", target(inventory)
    for host in inventory.holders(name) if desired else ():
        found = _MINOR_IN_URL.search(inventory.text(name, host))
        if desired and found and found[1] != desired.line:
            problem = f"is the repository for Kubernetes {found[1]}, which has no packages for {desired}"
            fix = f"replace {found[1]} in the URL with {{minor}}, a placeholder for the minor version of kube_version"
            yield about(inventory, "W0518", name, problem, fix, host=host, observed="")


def check_flannel_version(inventory: Inventory) -> Iterator[Finding]:
    """Check that the flannel version supports the pod CIDR."""
    name = "kube_flannel_version"
    if inventory.text("kube_network_plugin") != "flannel":
        return
    text = inventory.text(name)
    version = versions.parse(text)
    families = {network.version for network in inventory.pod_networks()}
    if version and families == {6} and version < versions.FLANNEL_IPV6_ONLY_SINCE:
        problem = f"does not support IPv6-only clusters, which need {versions.FLANNEL_IPV6_ONLY_SINCE} or later"
        fix = f"use a newer flannel, such as '{default_of(name)}'"
        yield about(inventory, "E0806", name, problem, fix, observed=f"flannel {show(text)}")


def check_cni_versions(inventory: Inventory) -> Iterator[Finding]:
    """Check that the versions of the CNI plugin and of Helm have the form X.Y.Z, if they are used."""
    used = {"flannel": ("flannel",), "calico": ("calico",), "cilium": ("cilium", "helm")}
    for name in (f"kube_{one}_version" for one in used.get(inventory.text("kube_network_plugin"), ())):
        text = inventory.text(name)
        if versions.parse(text) is None:
            fix = correction_fix(
                text, lambda one: bool(versions.parse(one)), f"use a version such as '{default_of(name)}'"
            )
            yield about(inventory, "E0515", name, "is not a version of the form X.Y.Z", fix)


INVENTORY_RULES = (
    Rule("E0502", check_kubernetes_version),
    Rule("E0533", check_features),
    Rule("E0512", check_containerd_version),
    Rule("W0518", check_package_repository),
    Rule("E0515", check_flannel_version),
    Rule("E0515", check_cni_versions),
)
