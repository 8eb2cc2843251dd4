# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The condition that inventory and cluster agree: nodes, version, and the settings that cluster.yml would change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from ..core import last_words, versions
from ..host import containerd_edits
from ..inventory.model import Inventory
from ..kubeadm import drift, kubeconfigs, manual_changes
from ..kubeadm.drift import Configuration, Running
from ..plan import changes as plan_changes
from ..plan import documents
from .model import WARNING, Cluster, Condition, Fault
from .nodes import api_view

NAMED = 3
LONGEST = 1000


def wanted(inventory: Inventory, kept: Configuration) -> Configuration:
    """What the inventory asks for. The endpoint and the names in certificates are those that the cluster has."""
    if inventory.invalid & {f"kube_{name}" for name in documents.SETTINGS}:
        return kept  # the inventory check has printed the error, and cluster.yml would apply nothing
    external = (kept.cluster.get("etcd") or {}).get("external") or {}
    endpoint, names = str(kept.cluster.get(kubeconfigs.ENDPOINT) or ""), drift.certificate_names(kept.cluster)
    shared = documents.settings(inventory, endpoint, names, external.get("endpoints") or ())
    return drift.of_documents(documents.of_living_cluster(shared))


def differences(cluster: Cluster) -> Iterator[Fault]:
    """Nodes, versions and settings in which inventory and cluster differ."""
    nodes = api_view(cluster).get("nodes", ())
    for node in nodes:
        if not cluster.named(node["name"]):
            yield Fault(f"the inventory does not have the node {node['name']}", state=WARNING, fix=_UNKNOWN)
    asked = versions.parse(str(cluster.wanted.cluster.get("kubernetesVersion", "")).lstrip("v"))
    found = [version for node in nodes if (version := versions.parse(node["version"]))]
    if asked and found and min(found) > asked:
        fix = f"write kube_version: {min(found)}, because no version goes back"
        yield Fault(f"the inventory wants Kubernetes {asked}, and {min(found)} runs", state=WARNING, fix=fix)
    yield from _containerd(cluster)
    if not (cluster.kept.cluster and cluster.kept.kubelet):
        return
    running = {host: plan_changes.running_of(found) for host, found in cluster.asked(cluster.nodes, "configuration")}
    for host, own_settings in running.items():
        yield from _manifests(cluster, host, own_settings)
    changes = drift.kept_changes(cluster.kept, cluster.wanted)
    if changes:
        yield Fault("the inventory has settings that the cluster does not have", (), WARNING, _some(changes))
        return  # its hosts differ in the same
    names = drift.certificate_names(cluster.kept.cluster)
    for host, found in cluster.asked(cluster.control_planes, "cluster"):
        components = {name: one["settings"] for name, one in (found.get("static") or {}).items()}
        applied = running.get(host, Running()).applied
        own = drift.host_changes(Running(components, names, applied=applied), cluster.kept, cluster.wanted)
        if own:
            yield Fault(
                f"{', '.join(own)} does not run with the settings of the inventory", (host,), WARNING, _some(own)
            )


def _containerd(cluster: Cluster) -> Iterator[Fault]:
    """Runtimes and imports that somebody added to containerd's configuration, and that the inventory lacks."""
    for host, edits in cluster.asked(cluster.nodes, "containerd_edits"):
        config = cluster.inventory.mapping("kube_containerd_config", host) if cluster.inventory else {}
        names = containerd_edits.names(containerd_edits.dropped(edits, config))
        if names:
            seen = f"containerd's configuration has manual changes: {last_words.plain(', '.join(names))}"
            yield Fault(seen, (host,), WARNING, fix=_MANUAL, harmless=True)


def _manifests(cluster: Cluster, host: str, running: Running) -> Iterator[Fault]:
    """Interrupted and manual changes of a control plane."""
    if running.unverified:
        seen = f"a change of {', '.join(running.unverified)} was interrupted before it was verified"
        yield Fault(seen, (host,), WARNING, fix="run cluster.yml, which verifies it or rolls it back", harmless=True)
    moved = manual_changes.moved_data(running, cluster.kept)
    if moved:
        seen = f"etcd's manifest was edited to use {moved.actual}, and kubeadm's configuration says {moved.generated}"
        yield Fault(last_words.plain(seen), (host,), WARNING, fix=_MANUAL, harmless=True)
    for name, settings in manual_changes.find(running, cluster.kept, cluster.wanted).items():
        seen = f"the manifest of {name} has manual changes: {last_words.plain(', '.join(settings), LONGEST)}"
        yield Fault(seen, (host,), WARNING, fix=_MANUAL, harmless=True)


def _some(changes: Mapping[str, Sequence[str]]) -> str:
    """The first of these settings. Their values are foreign text."""
    lines = [line for found in changes.values() for line in found]
    more = f" and {len(lines) - NAMED} more" if len(lines) > NAMED else ""
    return last_words.plain(", ".join(lines[:NAMED])) + more


_MANUAL = "run cluster.yml --check, which prints how to keep them"
_UNKNOWN = "add it to the inventory, or take it out of the cluster (kubectl drain, then kubectl delete node)"

CONDITIONS = (
    Condition(
        "InventoryAgrees",
        "What the inventory does not say is lost when a host is built again, and the next run changes what differs.",
        "run cluster.yml, first with --check --diff, or correct the inventory",
        differences,
        ("HostsAnswer", "HostsAreNodes", "ManifestsAreRead", "VersionsAgree"),
    ),
)
