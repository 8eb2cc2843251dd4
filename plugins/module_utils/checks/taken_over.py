# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What others built and this collection takes over: nothing that administrators set by hand is lost."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..core import last_words, versions
from ..core.paths import API_SERVER, ETCD_DATA
from ..etcd import lost_data
from ..inventory.model import Inventory
from ..kubeadm import by_hand, drift, manual_changes
from ..kubeadm.documents import seconds
from ..kubeadm.host_state import COMPLETE
from ..plan import changes, cluster, flannel, load_balancer
from ..plan.facts import Facts, strings, text
from .common import Rule, about
from .context import BUILD, UPGRADE, Context
from .findings import Finding

# Names of pod networks in the names of their files in /etc/cni/net.d.
_NETWORKS = re.compile(r"flannel|calico|canal|cilium|weave|kuberouter|ovn|antrea")
_MANIFESTS = "static pod manifests"
_KEEP = "set kube_network_plugin: none to keep it as it is"


def distribution(context: Context) -> Iterator[Finding]:
    """Other distributions run Kubernetes without kubeadm."""
    for host, own in context.found(context.inventory.nodes):
        name = text(own.theirs, "distribution")
        if name:
            wrong = f"runs {name}, which does without kubeadm: such a cluster cannot be taken over"
            fix = f"build a cluster on other hosts and move the workloads, or uninstall {name} if nobody needs it"
            yield Finding("1055", "", "", wrong, fix, host)


def settings(context: Context) -> Iterator[Finding]:
    """The inventory has the settings that administrators gave the cluster. The first run would remove others."""
    existing = context.existing()
    nodes = [(host, own) for host, own in context.found(context.inventory.nodes) if own.state == COMPLETE]
    foreign = [(host, own) for host, own in nodes if not own.managed]
    if context.purpose != BUILD or not existing or not foreign:
        return
    documents = context.plan["configuration"]
    stored = changes.stored(context.facts[existing[0]])
    if any(context.facts[host].managed for host in existing):
        stored = drift.Configuration()  # by now it is that of the inventory
    common = by_hand.settings(drift.Running(), stored, documents, ())
    found = {"": common}
    for host, own in foreign:
        flags = context.inventory.records("kube_kubelet_extra_args", host)
        found[host] = by_hand.settings(changes.running(own), drift.Configuration(), documents, flags)
        found[host]["kube_containerd_config"] = _of_containerd(context.inventory, host, own)
    for host, variables in found.items():
        for name, lines in variables.items():
            lacking = [line for line in lines if not host or line not in common.get(name, ())]
            if lacking:
                wrong = f"lacks what somebody set in the cluster, and what would be lost: {', '.join(lacking)}"
                fix = "add it there; after this run you can take it out again"
                yield about(context.inventory, "1050", name, wrong, fix, host, seen="")


def manifests(context: Context) -> Iterator[Finding]:
    """No run drops a manual change of a static pod's manifest, or starts etcd on another directory."""
    first = context.first_control_plane()
    if first is None or context.purpose not in (BUILD, UPGRADE):
        return
    stored, wanted = changes.stored(first), drift.of_documents(context.plan["configuration"])
    for host in context.existing():
        own = context.facts[host]
        running, rewritten = changes.running(own), _rewritten(context, host)
        # kubeadm upgrade reads the stored configuration, not the inventory.
        manual = manual_changes.find(running, stored, wanted if context.purpose == BUILD else None)
        moved = manual_changes.moved_data(running, stored)
        if moved:
            yield _moved_data(host, moved, drift.ETCD in rewritten)
            manual.pop(drift.ETCD, None)
        if context.purpose == BUILD and not own.managed:  # `settings` reports these
            manual = {name: [one for one in found if not by_hand.is_added_flag(one)] for name, found in manual.items()}
        yield from _manual(context, host, {name: found for name, found in manual.items() if found}, rewritten)


def _rewritten(context: Context, host: str) -> list[str]:
    """The components whose manifest this run writes."""
    if context.purpose == BUILD:
        return list(context.plan["changes"].get(host, ()))
    return list(drift.COMPONENTS) if cluster.older_kubelet(context.inventory, context.facts[host]) else []


def _manual(context: Context, host: str, manual: dict[str, list[str]], rewritten: list[str]) -> Iterator[Finding]:
    if not manual:
        return
    dropped = [name for name in manual if name in rewritten]
    named = f"have manual changes ({last_words.visible(manual_changes.describe(manual))})"
    if API_SERVER in manual and not context.facts[host].api_ready:
        named += " and the API server is not ready"
    fix = _how_to_keep(context, host, manual)
    if dropped:
        yield Finding("1070", _MANIFESTS, "", f"{named}; this run would drop those of {', '.join(dropped)}", fix, host)
    if dropped and context.inventory.flag(manual_changes.OVERWRITE):
        yield Finding("1071", _MANIFESTS, "", f"{named}, which this run removes", fix, host)
    elif not dropped:
        wrong = f"{named}, which stop the next upgrade and the next change of the component"
        yield Finding("1071", _MANIFESTS, "", wrong, f"{fix}; -e {manual_changes.OVERWRITE}=true removes them", host)


def _how_to_keep(context: Context, host: str, manual: dict[str, list[str]]) -> str:
    inventory = context.inventory
    names = (manual_changes.CLUSTER_VARIABLE, *manual_changes.FLAG_VARIABLES.values())
    encrypted = [name for name in names if name in inventory.secrets]
    variables = {name: inventory.value(name) for name in names if name not in encrypted}
    lines = manual_changes.inventory_lines(manual, changes.running(context.facts[host]), variables)
    steps = [f"put {' and '.join(f'`{line}`' for line in lines)} into the inventory"] if lines else []
    steps += [f"merge that with the encrypted value of {name}" for name in encrypted if name in "".join(lines)]
    patches = [one for name, found in manual.items() for one in found if manual_changes.needs_patch(name, one)]
    steps += [f"add a kubeadm patch to {lost_data.PATCHES} for {', '.join(patches)}"] if patches else []
    steps += ["run cluster.yml with the current kube_version first"] if lines and context.purpose == UPGRADE else []
    return last_words.visible(f"to keep them, {', and '.join(steps)}")


def _moved_data(host: str, moved: manual_changes.MovedData, rewritten: bool) -> Finding:
    when = "this run" if rewritten else "the next upgrade or change of etcd"
    wrong = f"is in {moved.actual} by a manual change of etcd.yaml, and {when} would start etcd on {moved.generated}"
    fix = (
        f"repeat the change in a kubeadm patch, {lost_data.PATCHES}/etcd+strategic.yaml; or stop this member, move its"
        f" data to {moved.generated} and undo the change"
    )
    return Finding("1072" if rewritten else "1073", "etcd's data", "", last_words.visible(wrong), fix, host)


def data_directory(context: Context) -> Iterator[Finding]:
    """kubeadm keeps etcd's data where this collection protects and removes it."""
    first = context.first_control_plane()
    directory = manual_changes.data_directory(first.cluster_configuration) if first else ETCD_DATA
    if context.purpose == BUILD and directory != ETCD_DATA:
        wrong = (
            f"is in {last_words.plain(directory)} (dataDir in kubeadm-config), not in {ETCD_DATA}: reset.yml and"
            " remove_node.yml leave it there, and a member that joins can start without its data"
        )
        fix = f"delete it yourself after a reset; or move it to {ETCD_DATA} on each control plane and change dataDir"
        yield Finding("1074", "etcd's data", "", wrong, fix)


def graceful_shutdown(context: Context) -> Iterator[Finding]:
    """systemd-logind lets the kubelet delay a shutdown for its grace period. unattended-upgrades sets a limit."""
    settings = context.inventory.mapping("kube_kubelet_config")
    period = seconds(settings.get("shutdownGracePeriod")) or 0
    for host, own in context.found(context.inventory.nodes if context.purpose == BUILD else ()):
        for path, limit in changes.running(own).shutdown_limit.items():
            if period > limit:
                wrong = f"has a shutdownGracePeriod of {period:g} s, but {path} sets InhibitDelayMaxSec to {limit} s"
                fix = f"raise InhibitDelayMaxSec in /etc/systemd/logind.conf.d/{path.rpartition('/')[2]}"
                yield Finding("1075", "kube_kubelet_config", "", wrong, fix, host)


def _of_containerd(inventory: Inventory, host: str, own: Facts) -> list[str]:
    """Runtimes and registries of containerd that the inventory does not have."""
    said = f"{inventory.mapping('kube_containerd_config', host)} {inventory.mapping('kube_registry_mirrors', host)}"
    return [one for one in strings(own.theirs.get("containerd")) if one.partition(".")[2] not in said]


def restarts(context: Context) -> Iterator[Finding]:
    """Nothing answers for a while if the only control plane restarts its API server or etcd."""
    existing = context.existing()
    if context.purpose != BUILD or len(existing) != 1 or len(context.inventory.control_planes) != 1:
        return
    restarting = [part for part in context.plan["changes"].get(existing[0], []) if part in (drift.ETCD, API_SERVER)]
    if restarting:
        wrong = f"restarts {' and '.join(restarting)}, and the API does not answer for up to a minute; pods run on"
        yield Finding("1051", "", "", wrong, "run it when that does no harm", existing[0])


def balancers(context: Context) -> Iterator[Finding]:
    """haproxy and keepalived serve nothing but this cluster's API, because their configuration is replaced."""
    for host in context.inventory.hosts if context.purpose == BUILD else ():
        for program, sections in load_balancer.of_others(context.inventory, context.facts, host).items():
            wrong = f"serves others too ({', '.join(sections)}), and its configuration would be replaced"
            group = " and take the hosts out of load_balancer" if host in context.inventory.load_balancers else ""
            fix = f"keep it{group}: set kube_api_endpoint to the address of a load balancer of yours"
            yield Finding("1052", program, "", wrong, fix, host)


def network(context: Context) -> Iterator[Finding]:
    """No pod network is installed beside another one, nor flannel beside a flannel with other settings."""
    first, plugin = context.first_control_plane(), context.inventory.text("kube_network_plugin")
    if first is None or context.purpose != BUILD or plugin in ("manifests", "none"):
        return
    # Of several files the first is used.
    living = next(filter(None, map(_NETWORKS.search, strings(first.theirs.get("networks")))), None)
    found = flannel.found(first)
    backend, namespace = text(found, "backend"), text(found, "namespace")
    if living and living[0] != plugin:
        wrong = f"is not the pod network of the cluster, which has {living[0]} ({living.string})"
        yield about(context.inventory, "1053", "kube_network_plugin", wrong, _KEEP)
    elif plugin == "flannel" and (namespace not in ("", "kube-flannel") or backend not in ("", "vxlan")):
        seen = f"the backend {backend}" if backend not in ("", "vxlan") else f"the namespace {namespace}"
        wrong = f"runs with {seen} in the cluster, and would be installed a second time or change all routes"
        yield about(context.inventory, "1053", "kube_network_plugin", wrong, _KEEP)


def containerd(context: Context) -> Iterator[Finding]:
    """containerd is not the distribution's own package, which the wanted one cannot replace on a running node."""
    for host, own in context.found(context.inventory.nodes):
        if own.containerd_package and context.purpose == BUILD:
            found = versions.parse_package(own.containerd_package) or own.containerd_package
            wrong = (
                f"is the package of {own.os_id or 'the distribution'}, and containerd.io cannot be installed beside it"
            )
            drained = "drain the node, " if own.state == COMPLETE else ""
            fix = f"{drained}remove the package there (apt-get remove containerd), and run again"
            yield Finding("1054", "containerd", str(found), wrong, fix, host)


def kubelets(context: Context) -> Iterator[Finding]:
    """Every node has the cluster's version."""
    for host, own in context.found(context.inventory.nodes if context.purpose == BUILD else ()):
        older = cluster.older_kubelet(context.inventory, own)
        if older:
            wanted = context.inventory.text("kube_version")
            wrong = f"is older than the cluster, and stays, because only upgrade.yml drains a node for {wanted}"
            yield Finding("1057", "kubelet", older, wrong, "run upgrade.yml", host)


RULES = (
    Rule("1055", distribution),
    Rule("1050", settings),
    Rule("1070", manifests),
    Rule("1074", data_directory),
    Rule("1075", graceful_shutdown),
    Rule("1051", restarts),
    Rule("1052", balancers),
    Rule("1053", network),
    Rule("1054", containerd),
    Rule("1057", kubelets),
)
