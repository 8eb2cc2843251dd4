# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the cluster's CNI plugin against the inventory."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._core import versions
from ...module_utils._facts.model import PodNetwork
from ...module_utils._lifecycle.cleanup import IPVS_INTERFACE
from .._plan import cni_takeover
from .common import about
from .context import ALL, BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target, untested

# The newest Kubernetes minor version tested with each Cilium minor version (Cilium's page "Kubernetes Compatibility").
_CILIUM_TESTED_WITH = {15: "1.29", 16: "1.30", 17: "1.32", 18: "1.33", 19: "1.35", 20: "1.36"}
NEWEST_TESTED = max(map(versions.minor_number, _CILIUM_TESTED_WITH.values()))
# The minor version of the Kubernetes client libraries in each Calico minor version. They also support the next one.
_CALICO_CLIENT = {32: 35}
# The newest Kubernetes minor version tested with each Calico minor version. 3.27 and 3.28 are unverified.
_CALICO_TESTED_WITH = {27: "1.29", 28: "1.30", 29: "1.32"}


def _pod_network(context: Context) -> PodNetwork:
    first = context.first_control_plane()
    return first.pod_network if first else PodNetwork()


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
    agent = desired if is_new and plugin == "cilium" else versions.parse(_pod_network(context).cilium)
    if agent and agent.minor in _CILIUM_TESTED_WITH:
        yield from untested(inventory, "W0531", f"Cilium {agent}", _CILIUM_TESTED_WITH[agent.minor], "Cilium")
    unmanaged = _pod_network(context).unmanaged
    calico = versions.parse(unmanaged.version) if unmanaged and unmanaged.plugin == "calico" else None
    if calico and calico.minor in _CALICO_TESTED_WITH:
        yield from untested(inventory, "W0531", f"Calico {calico}", _CALICO_TESTED_WITH[calico.minor], "Calico")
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
    policy = _pod_network(context).unenforced
    if policy and context.inventory.text("kube_network_plugin") == "flannel":
        problem = f"does not enforce NetworkPolicies, so {policy} has no effect"
        fix = "install a policy controller such as kube-network-policies, or delete the policies"
        yield about(context.inventory, "W1060", "kube_network_plugin", problem, fix)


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
    HostRule("W1290", check_ipvs_leftovers, runs_for=ALL, in_repair=False),
)
