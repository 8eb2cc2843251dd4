# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The pod network that the cluster has, and the one that the inventory wants."""

from __future__ import annotations

from collections.abc import Iterator

from ..core import versions
from ..plan import cni_takeover
from ..plan.facts import mapping, text
from .common import Rule, about
from .context import BUILD, UPGRADE, Context
from .findings import Finding
from .releases import target, untested

# The newest minor of Kubernetes with which each minor of Cilium is tested (Cilium's page "Kubernetes Compatibility").
_TESTED = {17: "1.32", 18: "1.33", 20: "1.36"}
# The minor of Kubernetes with whose client libraries each minor of Calico is built. They support one minor more.
_CALICO_CLIENT = {32: 35}


def _found(context: Context) -> dict[str, object]:
    first = context.first_control_plane()
    return mapping(first.cluster or {}, "network") if first else {}


def cilium(context: Context) -> Iterator[Finding]:
    """Cilium goes from a minor version to the next one or the one before (its upgrade guide)."""
    inventory, name = context.inventory, "kube_cilium_version"
    wanted, running = versions.parse(inventory.text(name)), versions.parse(text(_found(context), "cilium"))
    if wanted is None or running is None or inventory.text("kube_network_plugin") != "cilium":
        return
    if context.purpose == BUILD and abs(wanted.minor - running.minor) > 1:
        step = running.minor + (1 if wanted > running else -1)
        wrong = f"is more than one minor version away from the cluster's {running}"
        yield about(inventory, "0530", name, wrong, f"first go to the latest {running.major}.{step}.x")


def tested(context: Context) -> Iterator[Finding]:
    """The CNI is known to work with the Kubernetes of a new cluster, or with the one that an upgrade would bring."""
    inventory, is_new = context.inventory, context.purpose == BUILD and not context.existing()
    if not (is_new or context.purpose == UPGRADE):
        return
    plugin, kubernetes = inventory.text("kube_network_plugin"), target(inventory)
    chosen = versions.parse(inventory.text(f"kube_{plugin}_version")) if plugin in ("cilium", "calico") else None
    agent = chosen if is_new and plugin == "cilium" else versions.parse(text(_found(context), "cilium"))
    if agent and agent.minor in _TESTED:
        yield from untested(inventory, "0531", f"Cilium {agent}", _TESTED[agent.minor], "Cilium")
    client = _CALICO_CLIENT.get(chosen.minor) if chosen and plugin == "calico" else None
    if client and kubernetes and kubernetes.minor > client + 1:
        wrong = f"is more than one minor version ahead of 1.{client}, the Kubernetes that Calico {chosen} is built with"
        yield about(inventory, "0532", "kube_version", wrong, "look for a newer Calico, or try it on another cluster")


def takeover(context: Context) -> Iterator[Finding]:
    """A CNI that somebody else installed keeps its settings when cluster.yml takes it over."""
    inventory, name, cni = context.inventory, "kube_network_plugin", mapping(_found(context), "unmanaged")
    if context.maintains or text(cni, "plugin") != inventory.text(name):
        return
    installed = f"was installed {'with Helm' if cni.get('helm') else 'manually'}"
    changes = cni_takeover.changes(inventory, cni)
    if changes:
        # upgrade.yml does not apply the CNI.
        wrong = f"{installed}, and cluster.yml would change {cni_takeover.described(changes)}"
        code = "1061" if context.purpose == BUILD else "1062"
        yield about(inventory, code, name, wrong, cni_takeover.advice(changes))
    elif cni.get("helm"):
        fix = "stop using helm upgrade and helm uninstall for it, or set kube_network_plugin: none"
        yield about(inventory, "1062", name, f"{installed}, and cluster.yml takes it over", fix)


def calico(context: Context) -> Iterator[Finding]:
    """A Calico that is there already is the one that would be installed. Its manifest is for IPv4 alone."""
    inventory, running = context.inventory, _found(context)
    if inventory.text("kube_network_plugin") != "calico":
        return
    if any(network.version == 6 for network in inventory.pod_networks()):
        fix = "leave the IPv6 range out, or set kube_network_plugin: cilium"
        yield about(inventory, "0450", "kube_pod_subnet", "has IPv6, for which Calico is not set up here", fix)
    namespace, mode = text(running, "calico"), text(running, "vxlan")
    keep = "set kube_network_plugin: none to keep it as it is"
    if namespace not in ("", "kube-system"):
        wrong = f"runs in the namespace {namespace} already, and would be installed a second time"
        yield about(inventory, "0451", "kube_network_plugin", wrong, keep)
    elif mode not in ("", inventory.text("kube_calico_vxlan")):
        wrong = f"is not what the cluster's pool of addresses has, which is {mode}"
        fix = keep if mode == "Never" else f"write {mode}; `kubectl patch ippools` changes the pool"
        yield about(inventory, "0452", "kube_calico_vxlan", wrong, fix)


def policies(context: Context) -> Iterator[Finding]:
    """Something enforces NetworkPolicies if there are any."""
    policy = text(_found(context), "unenforced")
    if policy and context.inventory.text("kube_network_plugin") == "flannel":
        wrong = f"ignores NetworkPolicies, such as {policy}: pods accept what it forbids"
        fix = "install a program that enforces them beside flannel (kube-network-policies does), or delete them"
        yield about(context.inventory, "1060", "kube_network_plugin", wrong, fix)


RULES = (
    Rule("0530", cilium),
    Rule("0531", tested),
    Rule("0450", calico),
    Rule("1060", policies),
    Rule("1061", takeover),
)
