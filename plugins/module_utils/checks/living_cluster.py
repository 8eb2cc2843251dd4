# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The living cluster: which hosts belong to it, what cannot be changed, and where it differs from the inventory."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ..core import versions
from ..core.addresses import ETCD_CLIENT_PORT
from ..core.paths import API_SERVER, ETCD_DATA
from ..etcd import lost_data
from ..inventory.model import parse_networks
from ..inventory.values import show
from ..kubeadm.documents import CRI_SOCKET, DUAL_STACK_MASKS, find
from ..kubeadm.drift import flag_value
from ..kubeadm.host_state import COMPLETE, CONTROL_PLANE, NONE, WORKER
from ..plan import changes, cluster, documents
from ..plan import images as plan_images
from ..plan.facts import Facts, strings, text
from .common import Rule, about, flags, nested, socket_path
from .context import BUILD, MAINTAIN, UPGRADE, Context
from .findings import Finding
from .releases import target

_REBUILD = "build a new cluster with it and move the workloads"


def api_answers(context: Context) -> Iterator[Finding]:
    """At least one API server of an existing cluster answers, so that hosts can join."""
    existing = context.existing()
    answers = any(context.facts[host].api_ready for host in existing)
    rolls_back = context.purpose == BUILD and any(changes.running(context.facts[host]).unverified for host in existing)
    if existing and not (answers or rolls_back or context.maintains or context.moved()):
        wrong = f"exists on {', '.join(existing)}, but no API server answers"
        fix = "look at kubelet and containers there (journalctl -u kubelet, crictl ps -a), or use restore.yml"
        yield Finding("1013", "cluster", "", wrong, fix)


def one_beginning(context: Context) -> Iterator[Finding]:
    """At most one control plane is unfinished, after an interrupted build. Several are what is left of a cluster."""
    begun = cluster.begun_control_planes(context.inventory, context.facts)
    lost = any(context.facts[host].data_loss for host in begun)
    if (len(begun) > 1 or lost) and not context.existing() and not context.maintains:
        wrong = f"have parts of a cluster, but no control plane is complete ({_reasons(context, begun)})"
        fix = "repair one of them, bring the cluster back with restore.yml, or take it apart with reset.yml"
        yield Finding("1014", ", ".join(begun), "", wrong, fix)


def _reasons(context: Context, hosts: list[str]) -> str:
    return "; ".join(f"{host}: {', '.join(context.facts[host].reasons) or 'not finished'}" for host in hosts)


def one_cluster(context: Context) -> Iterator[Finding]:
    """All control planes serve the same cluster.

    A control plane that lost its data may have started an empty cluster. Load balancers also send clients there, and a
    kubelet that asks it stops its pods.
    """
    clusters: dict[str, list[str]] = {}
    for host, own in context.found(context.inventory.control_planes):
        if own.cluster_uid:
            clusters.setdefault(own.cluster_uid, []).append(host)
    if len(clusters) < 2:
        return
    # The real cluster has the most control planes, or else the most nodes.
    groups = sorted(clusters.values(), key=lambda hosts: (-len(hosts), -_nodes(context, hosts)))
    others = ",".join(host for hosts in groups[1:] for host in hosts)
    wrong = f"belong to different clusters: {'; '.join(' and '.join(hosts) for hosts in groups)}"
    fix = f"if nothing on {others} is needed, run reset.yml --limit {others}, then cluster.yml"
    yield Finding("1031", "control planes", "", wrong, fix)


def _nodes(context: Context, hosts: list[str]) -> int:
    return max(len(context.facts[host].cluster_nodes) for host in hosts)


def data_is_there(context: Context) -> Iterator[Finding]:
    """The disk with etcd's data is mounted. A member without its data has to join again."""
    for host, own in context.found(context.inventory.etcd_hosts or context.inventory.control_planes):
        directory = context.inventory.text("kube_etcd_data_directory") if context.inventory.etcd_hosts else ETCD_DATA
        missing = [path for path in own.unmounted if f"{directory}/".startswith(f"{path.rstrip('/')}/")]
        serves = str(ETCD_CLIENT_PORT) in own.ports  # then it has its data
        if missing and not serves and context.purpose != MAINTAIN:
            wrong = f"is to be on {missing[-1]}, which fstab or a mount unit names but which is not mounted"
            yield Finding("1032", "etcd's data", "", wrong, f"mount {missing[-1]} and run again", host)
        elif own.data_loss and context.existing() and context.purpose == BUILD:
            yield Finding("1033", "member of etcd", "", own.data_loss, lost_data.REJOINS, host)


def changes_wait(context: Context) -> Iterator[Finding]:
    """Changed settings wait for the next run while this one replaces a lost control plane."""
    replaced = cluster.replaced_control_planes(context.inventory, context.facts) if context.purpose == BUILD else []
    postponed = strings(cluster.make(context.inventory, context.facts)["postponed"]) if replaced else ()
    if postponed:
        wrong = f"has changes for {', '.join(postponed)}, which wait until {', '.join(replaced)} has joined again"
        yield Finding("1034", "cluster", "", wrong, "run cluster.yml once more after this")


def same_cluster(context: Context) -> Iterator[Finding]:
    """Every host with a CA has the CA of this cluster.

    If all control planes are lost, there is nothing to compare with. restore.yml then compares the CA of the backup.
    """
    reference = _reference(context)
    if reference is None and context.maintains:
        return
    for host, own in context.found(context.inventory.nodes):
        if own.state == NONE or not own.ca_sha256 or own.ca_sha256 == (reference.ca_sha256 if reference else ""):
            continue
        if reference is None:
            wrong = f"belongs to a cluster (CA {_short(own.ca_sha256)}) of which no control plane is in the inventory"
            fix = "bring the control planes back with restore.yml, or reset it if that cluster is not needed"
        else:
            ours = _short(reference.ca_sha256)
            wrong = f"belongs to another cluster (CA {_short(own.ca_sha256)} is not {ours})"
            fix = "reset it first (kubeadm reset), if that cluster is not needed"
        yield Finding("1007", "", "", wrong, fix, host)


def _reference(context: Context) -> Facts | None:
    """The control plane whose CA counts: the first of the cluster, or else one with an unfinished cluster."""
    begun = [own for _host, own in context.found(context.inventory.control_planes) if own.ca_sha256]
    return context.first_control_plane() or (begun[0] if begun else None)


def _short(digest: str) -> str:
    return digest[:15] + "..."


def same_role(context: Context) -> Iterator[Finding]:
    """A node keeps its role. kubeadm cannot change it."""
    for host, own in context.found(context.inventory.nodes):
        wanted = CONTROL_PLANE if context.inventory.is_control_plane(host) else WORKER
        if own.state == COMPLETE and own.role and own.role != wanted:
            wrong = f"is already a {own.role.replace('_', ' ')}"
            fix = f"remove it (remove_node.yml) before adding it as a {wanted.replace('_', ' ')}"
            yield Finding("1008", "", "", wrong, fix, host)


def same_name(context: Context) -> Iterator[Finding]:
    """A node keeps its name, which is in its certificates and its Node object."""
    for host, own in context.found(context.inventory.nodes):
        name = context.inventory.node_name(host)
        if own.state == COMPLETE and own.node_name and own.node_name != name:
            wrong = f"is not the name it has in the cluster, '{own.node_name}'"
            fix = f"set kube_node_name: {own.node_name}, or remove the node and add it again"
            yield Finding("1024", "node name", show(name), wrong, fix, host)


def same_runtime(context: Context) -> Iterator[Finding]:
    """A node keeps its container runtime. Another runtime does not know its pods."""
    for host, own in context.found(context.inventory.nodes):
        if own.state == COMPLETE and own.cri_socket and socket_path(own.cri_socket) != socket_path(CRI_SOCKET):
            wrong = f"is not containerd's, {CRI_SOCKET}, and the runtime of a living node cannot be changed"
            fix = "remove the node (remove_node.yml) and add it again"
            yield Finding("1028", "container runtime", own.cri_socket, wrong, fix, host)


def unchangeable(context: Context) -> Iterator[Finding]:
    """Settings stay that certificates, nodes and services depend on."""
    first = context.first_control_plane()
    configuration = first.cluster_configuration if first else {}
    if not configuration or context.maintains:
        return
    inventory = context.inventory
    for code, name, path in (
        ("1020", "kube_pod_subnet", ("networking", "podSubnet")),
        ("1021", "kube_service_subnet", ("networking", "serviceSubnet")),
        ("1022", "kube_dns_domain", ("networking", "dnsDomain")),
        ("1023", "kube_cluster_name", ("clusterName",)),
    ):
        living, asked = str(nested(configuration, *path) or ""), inventory.text(name)
        same = parse_networks(living) == parse_networks(asked) if name.endswith("subnet") else living == asked
        if living and not same:
            wrong = f"cannot be changed on the living cluster, which has {living}"
            yield about(inventory, code, name, wrong, f"write '{living}' again, or {_REBUILD}")
    yield from _same_masks(context, configuration)
    yield from _same_etcd(context, configuration)


def _same_etcd(context: Context, configuration: Mapping[str, object]) -> Iterator[Finding]:
    """etcd stays where it is. That of somebody else is used as it is, unless it runs on control planes."""
    inventory = context.inventory
    external = nested(configuration, "etcd", "external") is not None
    if external != bool(inventory.etcd_hosts):
        kinds = ("external", "local") if external else ("local", "external")
        wrong = f"cannot change between {kinds[0]} and {kinds[1]} etcd on the living cluster"
        fix = f"{'put the etcd hosts back' if external else 'take the hosts out of the group'}, or {_REBUILD}"
        urls = nested(configuration, "etcd", "external", "endpoints")
        served = (
            {url.rpartition(":")[0].rpartition("/")[2].strip("[]") for url in urls} if isinstance(urls, list) else set()
        )
        if served & {address for host in inventory.control_planes for address in context.addresses(host)}:
            wrong = (
                "runs on control planes without kubeadm, as kubespray sets it up: such a cluster cannot be taken over"
            )
            fix = "keep that tool for this cluster, or build a new one on other hosts and move the workloads"
        elif changes.has_others_etcd(inventory, configuration):
            wrong = f"runs on {', '.join(sorted(served))} as somebody else set it up, and stays as it is"
            fix = "look after it as before: no playbook saves, upgrades or renews it"
            yield Finding("1056", "etcd", "", wrong, fix)
            return
        yield Finding("0605", "etcd", "", wrong, fix)


def _same_masks(context: Context, configuration: Mapping[str, object]) -> Iterator[Finding]:
    """The size of a node's pod range stays, because existing nodes keep their ranges."""
    wanted = find(documents.of_living_cluster(documents.settings(context.inventory)), "ClusterConfiguration") or {}
    living, asked = (dict(flags(nested(one, "controllerManager", "extraArgs"))) for one in (configuration, wanted))
    for argument, name in {
        "node-cidr-mask-size": "kube_node_cidr_mask",
        DUAL_STACK_MASKS[4]: "kube_node_cidr_mask",
        DUAL_STACK_MASKS[6]: "kube_node_cidr_mask_ipv6",
    }.items():
        if argument in living and argument in asked and living[argument] != asked[argument]:
            wrong = f"cannot be changed on the living cluster, which has {living[argument]}"
            yield about(context.inventory, "1029", name, wrong, f"write '{living[argument]}' again, or {_REBUILD}")


def same_port(context: Context) -> Iterator[Finding]:
    """The port of the API servers stays. It is in the manifests and kubeconfigs of every control plane."""
    port = str(context.inventory.number("kube_api_port"))
    for host in context.existing():
        settings = changes.running(context.facts[host]).components.get(API_SERVER, ())
        if flag_value(settings, "secure-port") not in ("", port):
            wrong = f"is not the port of the API server that runs on {host}"
            fix = "write the port again that the cluster was made with"
            yield about(context.inventory, "1026", "kube_api_port", wrong, fix)


def version(context: Context) -> Iterator[Finding]:
    """cluster.yml does not change the version. upgrade.yml goes up one minor version at a time."""
    wanted = target(context.inventory)
    first = context.first_control_plane()
    current = versions.parse(text(first.cluster_configuration, "kubernetesVersion")) if first else None
    if wanted is None or current is None or context.maintains:
        return
    behind = _control_plane_versions(context)
    # An upgrade that was interrupted early has only changed the stored version. No host may join with that one yet.
    newest = max([*behind.values(), *([current] if context.purpose == BUILD else [])], default=current)
    lagging = [f"{name} is at {found}" for name, found in behind.items() if found != newest]
    if lagging and not (context.purpose == UPGRADE and wanted == newest):
        fix = f"finish the earlier upgrade to {newest} first (upgrade.yml with kube_version '{newest}')"
        yield about(context.inventory, "0507", "kube_version", f"must wait: {', '.join(lagging)}", fix)
    elif context.purpose == UPGRADE:
        yield from _upgrade(context, current, wanted)
    elif wanted != current:
        yield from _not_an_upgrade(context, current, wanted)


def _control_plane_versions(context: Context) -> dict[str, versions.Version]:
    names = {context.inventory.node_name(host) for host in context.existing()}
    return {name: found for name, found in _kubelets(context).items() if name in names}


def _kubelets(context: Context) -> dict[str, versions.Version]:
    """Versions of the nodes' kubelets, by node name."""
    first = context.first_control_plane()
    nodes = first.cluster_nodes if first else []
    read = {text(node, "name"): versions.parse(text(node, "version")) for node in nodes}
    return {name: found for name, found in read.items() if found is not None}


def _not_an_upgrade(context: Context, current: versions.Version, wanted: versions.Version) -> Iterator[Finding]:
    joining = [host for host, _own in context.joining()]
    for host in joining:
        wrong = f"would join with {wanted} but the cluster is {current}"
        fix = f"set kube_version to '{current}', the cluster's, or upgrade the cluster first with upgrade.yml"
        yield Finding("0510", "", "", wrong, fix, host, context.inventory.origin("kube_version"))
    if joining:
        return
    if wanted < current:
        wrong = f"is older than the cluster, {current}: downgrades are not supported"
        yield about(context.inventory, "0505", "kube_version", wrong, f"write '{current}'")
    else:
        wrong = f"is newer than the cluster, {current}, and cluster.yml does not upgrade"
        yield about(context.inventory, "0511", "kube_version", wrong, f"use upgrade.yml, or write '{current}'")


def _upgrade(context: Context, current: versions.Version, wanted: versions.Version) -> Iterator[Finding]:
    problem = versions.upgrade_problem(current, wanted)
    if problem:
        code = "0505" if wanted < current else "0504"
        wrong = f"cannot follow the cluster's {current}: {problem}"
        fix = f"write '{current}'" if code == "0505" else f"upgrade to the newest {current.major}.{current.minor + 1}"
        yield about(context.inventory, code, "kube_version", wrong, fix)
        return
    for name, kubelet in _kubelets(context).items():
        wrong = versions.kubelet_problem(wanted, kubelet) or ""
        if wrong:
            fix = f"bring the node to {current} first"
            yield Finding("0513", f"node {name}", f"kubelet {kubelet} with API server {wanted}:", wrong, fix)
    if not context.inventory.etcd_hosts:
        yield from _etcd_step(context, wanted)
        if not versions.puts_etcd_back(wanted):
            wrong = "has a kubeadm that puts etcd's data back into the wrong folder when it cannot upgrade etcd"
            fix = "use a later patch, or have a backup ready: docs/upgrade.md says how to restore the data"
            yield about(context.inventory, "0516", "kube_version", wrong, fix)


def _etcd_step(context: Context, wanted: versions.Version) -> Iterator[Finding]:
    """kubeadm can upgrade its etcd in one step, by the rules of etcd's upgrade guides."""
    parts = versions.components(wanted)
    to = versions.etcd_version(parts.etcd) if parts else None
    first = context.first_control_plane()
    members = nested(first.cluster or {}, "etcd", "members") if first else None
    for member in members if isinstance(members, list) else []:
        running = versions.parse(text(member, "version")) if isinstance(member, dict) else None
        problem = versions.etcd_upgrade_problem(running, to) if running and to else None
        if problem is None or running is None or to is None:
            continue
        one_line = to[:2] == (running.major, running.minor + 1)
        wrong = f"cannot go with Kubernetes {wanted}, which brings {to}: {problem}"
        fix = "go through the Kubernetes versions that bring the etcd in between"
        if one_line:
            wrong = f"goes to {to} with Kubernetes {wanted}; etcd's guide says: {problem}"
            fix = "take a snapshot first (backup.yml); kubeadm itself makes this step"
        yield Finding("0509" if one_line else "0508", f"etcd member {text(member, 'name')}", str(running), wrong, fix)


def ready(context: Context) -> Iterator[Finding]:
    """Every node is Ready before an upgrade, except workers that it does not reach. `version` checks their skew."""
    first = context.first_control_plane()
    skipped = {context.inventory.node_name(host) for host in context.inventory.workers if host not in context.facts}
    for node in first.cluster_nodes if first and context.purpose == UPGRADE else []:
        if node.get("ready") is not True and text(node, "name") not in skipped:
            yield Finding("1010", f"node {text(node, 'name')}", "", "is NotReady", "bring it back, or remove it")


def not_joined(context: Context) -> Iterator[Finding]:
    """All hosts of an upgrade are nodes of the cluster, because upgrade.yml joins none."""
    first = context.first_control_plane()
    known = {text(node, "name") for node in (first.cluster_nodes if first else [])}
    if first is None or not known or context.purpose != UPGRADE:
        return
    for host, _own in context.found(context.inventory.nodes):
        if context.inventory.node_name(host) not in known:
            current = text(first.cluster_configuration, "kubernetesVersion").lstrip("v")
            fix = f"let cluster.yml join it with kube_version '{current}' first, or take it out of the inventory"
            yield Finding("1030", "", "", "is not a node of the cluster that is to be upgraded", fix, host)


def nodes_of_nobody(context: Context) -> list[str]:
    """Nodes of the cluster that the inventory does not have."""
    first = context.first_control_plane()
    known = {context.inventory.node_name(host) for host in context.inventory.nodes}
    known |= {own.node_name for own in context.facts.values()}
    return [text(node, "name") for node in (first.cluster_nodes if first else []) if text(node, "name") not in known]


def unknown_nodes(context: Context) -> Iterator[Finding]:
    """The inventory has all nodes of the cluster. Others are left alone, but an administrator should know."""
    extra = nodes_of_nobody(context)
    if extra and not context.maintains:
        fix = "add them to the inventory, or remove them with remove_node.yml"
        yield Finding("1027", "cluster", f"has {', '.join(extra)}", "which the inventory does not have", fix)


def drift(context: Context) -> Iterator[Finding]:
    """The cluster has the settings of the inventory that cluster.yml does not change."""
    first = context.first_control_plane()
    configuration = first.cluster_configuration if first else {}
    if not configuration or context.purpose != BUILD:
        return
    inventory = context.inventory
    living = text(configuration, "imageRepository")
    if living and living != plan_images.repository(inventory):
        fix = "make the inventory say what the cluster has, or change the cluster with kubeadm"
        yield about(inventory, "1025", "kube_image_repository", f"is {living} in the cluster", fix)


RULES = (
    Rule("1013", api_answers),
    Rule("1014", one_beginning),
    Rule("1031", one_cluster),
    Rule("1032", data_is_there),
    Rule("1034", changes_wait),
    Rule("1007", same_cluster),
    Rule("1008", same_role),
    Rule("1024", same_name),
    Rule("1028", same_runtime),
    Rule("1020", unchangeable),
    Rule("1026", same_port),
    Rule("0511", version),
    Rule("1010", ready),
    Rule("1030", not_joined),
    Rule("1027", unknown_nodes),
    Rule("1025", drift),
)
