# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of an existing cluster: its members and its immutable settings."""

from collections import Counter
from collections.abc import Iterator, Mapping

from ...module_utils._core.addresses import ETCD_CLIENT_PORT
from ...module_utils._core.advice import HostAction, Route, Run, advise
from ...module_utils._core.paths import API_SERVER, ETCD_DATA
from ...module_utils._etcd import data_guard
from ...module_utils._etcd.quorum import RESET_CLUSTER
from ...module_utils._facts.model import HostFacts
from ...module_utils._host.runtime import RUNTIMES
from ...module_utils._kubeadm.documents import DUAL_STACK_MASKS, find
from ...module_utils._kubeadm.drift import flag_value
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from .._inventory.model import parse_networks
from .._plan import authorities, changes, cluster, container_runtime, documents, predicates
from .._plan import images as plan_images
from .._plan.quorum_loss import FROM_MEMBER
from . import lost_quorum
from .common import about, flags, nested, socket_path
from .context import ALL, BUILD, RESTORE, UPGRADE, Context, HostRule
from .findings import Finding
from .restore import rebuild

_MAX_LISTED_NODES = 10
_REBUILD_FIX = "build a new cluster and migrate the workloads"


def check_api_available(context: Context) -> Iterator[Finding]:
    """Check that at least one API server of an existing cluster is ready, so that hosts can join."""
    existing = context.existing()
    is_ready = any(context.facts[host].api_ready for host in existing)
    rolls_back = context.purpose == BUILD and any(context.facts[host].running_config.unverified for host in existing)
    needs_etcd = context.playbook in ("backup", "remove_node") and not context.inventory.text(FROM_MEMBER)
    needs_etcd = needs_etcd or context.operation == "open_backup"
    is_blocked = (needs_etcd and not lost_quorum.has_quorum(context)) or not (context.maintains or context.moved())
    rebuilds = context.purpose == BUILD and not cluster.rebuilt_hosts(context.inventory).isdisjoint(existing)
    if existing and is_blocked and not (is_ready or rolls_back or rebuilds):
        problem = f"exists on {', '.join(existing)}, but no API server is ready"
        recovery = () if lost_quorum.has_quorum(context) else lost_quorum.advice(context).routes
        fix = advise(Route(Run("check"), when="to find the cause"), *recovery)
        if any(facts.existing_setup and facts.existing_setup.containerd_swapping for facts in context.facts.values()):
            fix = advise(Route(Run("patch"), when="to finish the hand-over of containerd"))
        yield Finding("E1013", "cluster", "", problem, fix)


def check_incomplete_control_planes(context: Context) -> Iterator[Finding]:
    """Report several incomplete control planes, or lost data. An interrupted first build causes neither."""
    partial = cluster.incomplete_control_planes(context.inventory, context.facts)
    lost = any(context.facts[host].data_loss for host in partial)
    if (len(partial) > 1 or lost) and not context.existing():
        problem = f"kubeadm has run, but no control plane is fully set up ({_reasons(context, partial)})"
        fix = advise(Route(Run("check"), when="to see whether one can be repaired"), rebuild(context), RESET_CLUSTER)
        yield Finding("E1014", ", ".join(partial), "", problem, fix)


def _reasons(context: Context, hosts: list[str]) -> str:
    return "; ".join(f"{host}: {', '.join(context.facts[host].reasons) or 'not finished'}" for host in hosts)


def check_single_cluster(context: Context) -> Iterator[Finding]:
    """Check that all control planes serve the same cluster.

    A control plane that lost its data may have started an empty cluster. Load balancers also send clients there, and a
    kubelet that connects to it stops its pods.
    """
    clusters: dict[str, list[str]] = {}
    for host, facts in context.found(context.inventory.control_planes):
        if facts.cluster and facts.cluster.uid:
            clusters.setdefault(facts.cluster.uid, []).append(host)
    if len(clusters) < 2:
        return
    # Assume that the cluster to keep is the one with the most control planes, or on a tie the most nodes.
    groups = sorted(clusters.values(), key=lambda hosts: (-len(hosts), -_node_count(context, hosts)))
    stray_hosts = ",".join(host for hosts in groups[1:] for host in hosts)
    problem = f"belong to different clusters: {'; '.join(' and '.join(hosts) for hosts in groups)}"
    fix = advise(Route(Run("reset", limit=stray_hosts), Run("cluster"), when=f"if nothing on {stray_hosts} is needed"))
    yield Finding("E1031", "control planes", "", problem, fix)


def _node_count(context: Context, hosts: list[str]) -> int:
    return max(len(context.facts[host].cluster_nodes) for host in hosts)


def check_etcd_data_present(context: Context) -> Iterator[Finding]:
    """Check that the disk with etcd's data is mounted. A member without its data has to join again."""
    for host, facts in context.found(context.inventory.etcd_hosts or context.inventory.control_planes):
        directory = context.inventory.text("kube_etcd_data_directory") if context.inventory.etcd_hosts else ETCD_DATA
        directory = facts.etcd_member["directory"] if facts.etcd_member else directory
        missing = predicates.missing_mounts(directory, facts.unmounted or ())
        is_listening = str(ETCD_CLIENT_PORT) in (facts.ports or ())  # a running etcd has its data
        if missing and not is_listening:
            problem = f"is unavailable: {missing[-1]} is in /etc/fstab or a mount unit, but is not mounted"
            yield Finding("E1032", "etcd data", "", problem, f"mount {missing[-1]} and run again", host)
        elif facts.data_loss and context.existing() and context.purpose == BUILD:
            yield Finding("W1033", "etcd member", "", facts.data_loss, data_guard.REJOIN_FIX, host)


def check_cluster_ca(context: Context) -> Iterator[Finding]:
    """Check that every host with a CA has the current CA. membership.py reports the hosts of other clusters.

    If all control planes are lost, there is nothing to compare with. restore.yml then compares the CA of the backup.
    """
    reference = _reference_control_plane(context)
    if reference is None and context.maintains:
        return
    # Hosts differ during a rotation. restore.yml gives them one CA again, also after an interrupted restore.
    is_rotating = any(facts.rotation and facts.rotation.is_midway for facts in context.facts.values())
    may_differ = context.purpose == RESTORE or is_rotating
    related = authorities.related(context.facts, reference.ca_sha256) if reference and may_differ else []
    for host, facts in context.found(context.inventory.nodes):
        if facts.state == NONE or not facts.ca_sha256 or facts.ca_sha256 == (reference.ca_sha256 if reference else ""):
            continue
        if facts.ca_sha256 in related or host in context.membership.foreign:
            continue
        if reference is None:
            problem = (
                f"belongs to a cluster (CA {_short_digest(facts.ca_sha256)}) that has no control plane in the inventory"
            )
            fix = advise(rebuild(context), RESET_CLUSTER)
        else:
            expected = _short_digest(reference.ca_sha256 or "")
            problem = (
                f"missed a key rotation or a restore (its CA is {_short_digest(facts.ca_sha256)}, expected {expected})"
            )
            fix = advise(Route(Run("reset", limit=host), Run("cluster"), when="if nothing on it is needed"))
        yield Finding("E1007", "", "", problem, fix, host)


def _reference_control_plane(context: Context) -> HostFacts | None:
    """The control plane with the reference CA: among the healthiest, the one with the CA of most hosts."""
    with_ca = [host for host, facts in context.found(context.inventory.control_planes) if facts.ca_sha256]
    hosts = [host for host in (*context.existing(), *with_ca) if host not in context.membership.foreign]
    votes = Counter(facts.ca_sha256 for facts in context.facts.values())
    candidates = (context.facts[host] for host in hosts)
    return max(candidates, key=lambda one: (one.state == COMPLETE, one.api_ready, votes[one.ca_sha256]), default=None)


def _short_digest(digest: str) -> str:
    return digest[:15] + "..."


def check_runtime_unchanged(context: Context) -> Iterator[Finding]:
    """Check that a node keeps its container runtime. A new runtime would not find the running pods."""
    for host, facts in context.found(context.inventory.nodes):
        desired, socket = container_runtime.desired(context.inventory, host), socket_path(facts.cri_socket)
        if facts.state == COMPLETE and socket and socket != socket_path(desired.cri_socket):
            problem = (
                f"is not {desired.name}'s socket ({desired.cri_socket}), "
                "and the runtime of an existing node cannot be changed"
            )
            names = (name for name, one in RUNTIMES.items() if socket_path(one.cri_socket) == socket)
            keep = "".join(f"set {container_runtime.VARIABLE}: {name} for this host, or " for name in names)
            fix = f"{keep}remove the node (remove_node.yml) and add it again"
            yield Finding("E1028", "container runtime", facts.cri_socket, problem, fix, host)


def check_immutable_settings(context: Context) -> Iterator[Finding]:
    """Check that settings that certificates, nodes and Services depend on do not change."""
    first = context.first_control_plane()
    configuration = first.cluster_configuration if first else {}
    if not configuration:
        return
    inventory = context.inventory
    for code, name, path in (
        ("E1020", "kube_pod_subnet", ("networking", "podSubnet")),
        ("E1021", "kube_service_subnet", ("networking", "serviceSubnet")),
        ("E1022", "kube_dns_domain", ("networking", "dnsDomain")),
    ):
        current, desired = str(nested(configuration, *path) or ""), inventory.text(name)
        same = parse_networks(current) == parse_networks(desired) if name.endswith("subnet") else current == desired
        if current and not same:
            problem = f"differs from the cluster's value ({current}), and this setting is immutable"
            yield about(inventory, code, name, problem, f"set it back to '{current}', or {_REBUILD_FIX}")
    yield from _check_node_cidr_masks(context, configuration)
    yield from _check_etcd_topology(context, configuration)


def _check_etcd_topology(context: Context, configuration: Mapping[str, object]) -> Iterator[Finding]:
    """Check that the etcd topology is unchanged. Unmanaged external etcd is accepted, except on control planes."""
    inventory = context.inventory
    external = nested(configuration, "etcd", "external") is not None
    if external != bool(inventory.etcd_hosts):
        old, new = ("external", "stacked") if external else ("stacked", "external")
        problem = f"an existing cluster cannot switch from {old} to {new} etcd"
        fix = f"{'add the hosts to the etcd group again' if external else 'empty the etcd group'}, or {_REBUILD_FIX}"
        urls = nested(configuration, "etcd", "external", "endpoints")
        etcd_addresses = (
            {url.rpartition(":")[0].rpartition("/")[2].strip("[]") for url in urls} if isinstance(urls, list) else set()
        )
        if etcd_addresses & {address for host in inventory.control_planes for address in context.addresses(host)}:
            problem = "runs on the control planes outside kubeadm; such a cluster cannot be taken over"
            fix = "keep using the tool that built it, or build a new cluster on other hosts and migrate the workloads"
        elif changes.has_unmanaged_etcd(inventory, configuration):
            problem = f"runs on {', '.join(sorted(etcd_addresses))} and is not managed by this collection"
            fix = "keep maintaining it yourself: no playbook backs it up, upgrades it or renews its certificates"
            yield Finding("W1056", "etcd", "", problem, fix)
            return
        yield Finding("E0605", "etcd", "", problem, fix)


def _check_node_cidr_masks(context: Context, configuration: Mapping[str, object]) -> Iterator[Finding]:
    """Check that the node CIDR mask size does not change, because existing nodes keep their pod CIDRs."""
    generated = (
        find(documents.existing_cluster_documents(documents.settings(context.inventory)), "ClusterConfiguration") or {}
    )
    current, desired = (
        dict(flags(nested(one, "controllerManager", "extraArgs"))) for one in (configuration, generated)
    )
    for argument, name in {
        "node-cidr-mask-size": "kube_node_cidr_mask",
        DUAL_STACK_MASKS[4]: "kube_node_cidr_mask",
        DUAL_STACK_MASKS[6]: "kube_node_cidr_mask_ipv6",
    }.items():
        if argument in current and argument in desired and current[argument] != desired[argument]:
            problem = f"differs from the cluster's value ({current[argument]}), and this setting is immutable"
            yield about(
                context.inventory, "E1029", name, problem, f"set it back to '{current[argument]}', or {_REBUILD_FIX}"
            )


def check_port_unchanged(context: Context) -> Iterator[Finding]:
    """Check that the API server port does not change. It is in the manifests and kubeconfigs of every control plane."""
    port = str(context.inventory.number("kube_api_port"))
    for host in context.existing():
        settings = context.facts[host].running_config.components.get(API_SERVER, ())
        if flag_value(settings, "secure-port") not in ("", port):
            problem = f"differs from the port of the running API server on {host}, which cannot be changed"
            fix = "set it back to the port that the cluster was created with"
            yield about(context.inventory, "E1026", "kube_api_port", problem, fix)


def nodes_not_in_inventory(context: Context) -> list[str]:
    """The names of the cluster's nodes that are not in the inventory."""
    known = {context.inventory.node_name(host) for host in context.inventory.nodes}
    known |= {facts.node_name for facts in context.facts.values()}
    return predicates.unknown_nodes((node["name"] for node in context.cluster_nodes()), known)


def check_unknown_nodes(context: Context) -> Iterator[Finding]:
    """Check that the inventory has all nodes of the cluster. Other nodes are reported but not changed."""
    extra = nodes_not_in_inventory(context)
    if extra:
        fix = advise(Route(HostAction.ADD_TO_INVENTORY.of(*extra), when="to manage or to remove them"))
        members = context.facts[context.existing()[0]].etcd_members
        if down := [one["name"] for one in members if one["name"] in extra and not one["healthy"]]:
            yield Finding(
                "E1361", "etcd", "", f"has unhealthy members that are not in the inventory: {', '.join(down)}", fix
            )
        listed = ", ".join(extra[:_MAX_LISTED_NODES])
        if len(extra) > _MAX_LISTED_NODES:
            listed += f" and {len(extra) - _MAX_LISTED_NODES} more (kubectl get nodes)"
            fix = advise(Route(HostAction.ADD_TO_INVENTORY.of("these nodes"), when="to manage or to remove them"))
        yield Finding("W1027", "cluster", "", f"has nodes that are not in the inventory: {listed}", fix)


def check_image_repository(context: Context) -> Iterator[Finding]:
    """Warn if the cluster keeps an image repository that differs from the inventory's."""
    first = context.first_control_plane()
    configuration = first.cluster_configuration if first else {}
    if not configuration:
        return
    inventory = context.inventory
    current = configuration.get("imageRepository")
    planned = find(context.plan["configuration"], "ClusterConfiguration") or {}
    is_kept = context.purpose == UPGRADE or planned.get("imageRepository") == current
    if current and current != plan_images.repository(inventory) and is_kept:
        fix = "set it to the value in the cluster; to change the repository, set it explicitly and run cluster.yml"
        yield about(
            inventory, "W1025", "kube_image_repository", f"differs from the cluster's imageRepository, {current}", fix
        )


HOST_RULES = (
    HostRule("E1013", check_api_available, runs_for=ALL),
    HostRule("E1014", check_incomplete_control_planes, runs_for={BUILD, UPGRADE}),
    HostRule("E1031", check_single_cluster, runs_for=ALL),
    HostRule("E1032", check_etcd_data_present, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E1007", check_cluster_ca, runs_for=ALL),
    HostRule("E1028", check_runtime_unchanged, runs_for=ALL),
    HostRule("E1020", check_immutable_settings, runs_for={BUILD, UPGRADE}),
    HostRule("E1026", check_port_unchanged, runs_for=ALL),
    HostRule("W1027", check_unknown_nodes, runs_for={BUILD, UPGRADE}),
    HostRule("W1025", check_image_repository, runs_for={BUILD, UPGRADE}),
)
