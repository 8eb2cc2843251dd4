# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the cluster's CNI plugin against the inventory."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from ...module_utils._core import versions
from ...module_utils._core.versions import Version
from ...module_utils._facts.model import PodNetwork
from ...module_utils._lifecycle.cleanup import IPVS_INTERFACE
from .._plan import cni_takeover, flannel
from .common import about
from .context import ALL, BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target, untested

# The oldest and the newest Kubernetes minor version tested with each minor version of a plugin (Cilium's page
# "Kubernetes Compatibility", and Calico's "System requirements").
_TESTED_WITH = {
    "Cilium": {15: (26, 29), 16: (27, 30), 17: (29, 32), 18: (30, 33), 19: (32, 35), 20: (33, 36)},
    "Calico": {
        24: (22, 25),
        25: (23, 28),
        26: (24, 28),
        27: (27, 29),
        28: (27, 30),
        29: (29, 32),
        30: (31, 35),
        31: (32, 35),
        32: (34, 36),
    },
}
# The minor version of the Kubernetes client libraries in each Calico minor version. They also support the next one.
_CALICO_CLIENT = {32: 35}


class Stop(NamedTuple):
    """A route must stay `at` a Kubernetes version until the CNI plugin is upgraded for the `following` one."""

    at: Version
    following: Version
    problem: str
    fix: str


def _pod_network(context: Context) -> PodNetwork:
    first = context.first_control_plane()
    return first.pod_network if first else PodNetwork()


def _known_plugins(context: Context, new_cilium: Version | None = None) -> dict[str, Version]:
    """The versions of the cluster's CNI plugins that are in the table."""
    network = _pod_network(context)
    calico = network.unmanaged.version if network.unmanaged and network.unmanaged.plugin == "calico" else ""
    found = {"Cilium": new_cilium or versions.parse(network.cilium), "Calico": versions.parse(calico)}
    return {name: one for name, one in found.items() if one and one.minor in _TESTED_WITH[name]}


def stops(context: Context, path: Sequence[Version]) -> Iterator[Stop]:
    """The fewest stops on a path that starts with the cluster's version: each installs the newest release it can."""
    for name, running in _known_plugins(context).items():
        tested, minor = _TESTED_WITH[name], running.minor
        for at, following in pairwise(path):
            newest = max(one for one, (oldest, _last) in tested.items() if oldest <= at.minor)
            if at.minor < following.minor and tested[minor][1] < following.minor <= tested[newest][1]:
                minors = range(minor + 1, newest + 1) if name == "Cilium" else [newest]  # Cilium must not skip one
                releases, old = ", then ".join(f"{running.major}.{one}" for one in minors), f"{running.major}.{minor}"
                problem = f"is newer than 1.{tested[minor][1]}, the last version that {name} {old} is tested with"
                yield Stop(at, following, problem, f"upgrade {name} to {releases}")
                minor = newest


def check_cilium_version_step(context: Context) -> Iterator[Finding]:
    """Check that Cilium changes by at most one minor version, as its upgrade guide requires."""
    inventory, name = context.inventory, "kube_cilium_version"
    desired, running = versions.parse(inventory.text(name)), versions.parse(_pod_network(context).cilium)
    if desired is None or running is None or inventory.text("kube_network_plugin") != "cilium":
        return
    if abs(desired.minor - running.minor) > 1:
        step = running.minor + (1 if desired > running else -1)
        problem = f"is more than one minor version away from the cluster's {running}"
        yield about(inventory, "E0530", name, problem, f"first install the latest {running.major}.{step}.x")


def check_tested_versions(context: Context) -> Iterator[Finding]:
    """Warn if the CNI plugin is untested with the Kubernetes version of a new cluster or an upgrade."""
    inventory, is_new = context.inventory, context.purpose == BUILD and not context.existing()
    if not (is_new or context.purpose == UPGRADE):
        return
    plugin, kubernetes = inventory.text("kube_network_plugin"), target(inventory)
    desired = versions.parse(inventory.text(f"kube_{plugin}_version")) if plugin in ("cilium", "calico") else None
    for name, version in _known_plugins(context, desired if is_new and plugin == "cilium" else None).items():
        yield from untested(inventory, "W0531", f"{name} {version}", f"1.{_TESTED_WITH[name][version.minor][1]}", name)
    client = _CALICO_CLIENT.get(desired.minor) if desired and plugin == "calico" else None
    if client and kubernetes and kubernetes.minor > client + 1:
        problem = f"is more than one minor version ahead of 1.{client}, the version that Calico {desired} is built for"
        yield about(
            inventory, "W0532", "kube_version", problem, "use a newer Calico, or test this on another cluster first"
        )


def check_cni_takeover(context: Context) -> Iterator[Finding]:
    """Check that an unmanaged CNI plugin keeps its settings when cluster.yml will manage it from now on."""
    inventory, name, cni = context.inventory, "kube_network_plugin", _pod_network(context).unmanaged
    if cni is None or cni.plugin != inventory.text(name):
        return
    installed = f"was installed {'with Helm' if cni.helm else 'manually'}"
    changes = cni_takeover.changes(inventory, cni)
    if changes:
        # upgrade.yml does not apply the CNI.
        problem = f"{installed}, and cluster.yml would change {cni_takeover.describe(changes)}"
        code = "E1061" if context.purpose == BUILD else "W1062"
        yield about(inventory, code, name, problem, cni_takeover.advice(changes))
    elif cni.helm:
        fix = "stop using helm upgrade and helm uninstall for it, or set kube_network_plugin: none"
        yield about(inventory, "W1062", name, f"{installed}, and cluster.yml will manage it from now on", fix)


def check_flannel_mtu(context: Context) -> Iterator[Finding]:
    """Warn if the network role keeps flannel's MTU, because a larger one may not fit the network."""
    inventory, size = context.inventory, flannel.legacy_mtu(context.first_control_plane())
    if size and size == inventory.number("kube_network_mtu") and inventory.text("kube_network_plugin") == "flannel":
        problem = f"is the MTU of pods, but the running flannel gives them {size - 50}, which is kept"
        fix = f"set it to {size - 50} and run cluster.yml; after that you can raise it"
        yield about(inventory, "W1025", "kube_network_mtu", problem, fix)


def check_existing_calico(context: Context) -> Iterator[Finding]:
    """Check that an existing Calico matches the one that the run would install, which needs an IPv4 pod CIDR."""
    inventory, running = context.inventory, _pod_network(context)
    if inventory.text("kube_network_plugin") != "calico":
        return
    # Without an IPv4 pool, calico-node ignores CALICO_IPV6POOL_VXLAN, and nothing would route between the nodes.
    if {network.version for network in inventory.pod_networks()} == {6}:
        problem = "has only IPv6, but this collection supports Calico with IPv4 or dual-stack"
        fix = "use dual-stack, or set kube_network_plugin: cilium"
        yield about(inventory, "E0450", "kube_pod_subnet", problem, fix)
    namespace, mode = running.calico, running.vxlan
    keep_fix = "set kube_network_plugin: none to keep the installed CNI plugin"
    if namespace not in ("", "kube-system"):
        problem = f"is already installed in the namespace {namespace}; this run would install a second copy"
        yield about(inventory, "E0451", "kube_network_plugin", problem, keep_fix)
    elif mode not in ("", inventory.text("kube_calico_vxlan")):
        problem = f"differs from the vxlanMode of the cluster's IP pool, {mode}"
        fix = keep_fix if mode == "Never" else f"set it to {mode}, or change the pool with `kubectl patch ippools`"
        yield about(inventory, "E0452", "kube_calico_vxlan", problem, fix)


def check_network_policies(context: Context) -> Iterator[Finding]:
    """Warn if NetworkPolicies exist but nothing enforces them."""
    inventory, policy = context.inventory, _pod_network(context).unenforced
    if policy and inventory.text("kube_network_plugin") == "flannel" and not inventory.flag(flannel.POLICIES):
        problem = f"is off in this cluster, so the NetworkPolicy {policy} has no effect"
        fix = "review the policies, set it to true and run cluster.yml"
        yield about(inventory, "W1060", flannel.POLICIES, problem, fix, observed="")


def check_ipvs_leftovers(context: Context) -> Iterator[Finding]:
    """Warn of IPVS state that kube-proxy no longer updates. It removes that state only when it starts with nftables."""
    inventory, first = context.inventory, context.first_control_plane()
    desired = inventory.text("kube_proxy_mode")
    if first is None or not first.stored_config.proxy or desired == "ipvs":
        return
    stored = first.stored_config.proxy.get("mode")
    if stored == "ipvs" and desired == "iptables":
        problem = "replaces ipvs, but kube-proxy does not remove its IPVS rules in this mode"
        fix = "use nftables, or reboot the nodes one at a time after the change"
        yield about(inventory, "W1290", "kube_proxy_mode", problem, fix)
    elif (stored or "iptables") == desired:
        for host, facts in context.found(inventory.nodes):
            if any(address.interface == IPVS_INTERFACE for address in facts.addresses or ()):
                problem = f"still has Service IPs, although kube-proxy is configured for {desired} mode"
                fix = "drain the node with maintenance.yml, and reboot it"
                yield Finding("W1291", "interface", IPVS_INTERFACE, problem, fix, host)


HOST_RULES = (
    HostRule("E0530", check_cilium_version_step, runs_for={BUILD}, in_repair=False),
    HostRule("W0531", check_tested_versions, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("E0450", check_existing_calico, runs_for=ALL, in_repair=False),
    HostRule("W1060", check_network_policies, runs_for=ALL, in_repair=False),
    HostRule("E1061", check_cni_takeover, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("W1025", check_flannel_mtu, runs_for={BUILD}, in_repair=False),
    HostRule("W1290", check_ipvs_leftovers, runs_for=ALL, in_repair=False),
)
