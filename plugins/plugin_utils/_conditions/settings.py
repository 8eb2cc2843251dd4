# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Health conditions that compare the cluster with the inventory: nodes, version, settings and CNI plugin."""

from collections.abc import Iterator, Mapping, Sequence

from ...module_utils._core import log_lines, paths, versions
from ...module_utils._encryption import secret_encryption
from ...module_utils._kubeadm import drift, manual_changes
from ...module_utils._kubeadm.drift import Configuration, Running
from ...module_utils._pki import kubeconfigs
from ...module_utils._rotation import stages
from ...module_utils._runtime import containerd_edits
from .._inventory.model import Inventory
from .._plan import cni_takeover, control_plane, documents, encryption, predicates, runtimes
from .model import WARNING, Cluster, Condition, Fault, abridged

MAX_CHANGES_SHOWN = 3
MAX_MESSAGE_LENGTH = 1000
_FIX_MANUAL_CHANGES = "run cluster.yml --check, which prints the inventory settings that preserve these changes"


def desired_config(inventory: Inventory, stored: Configuration) -> Configuration:
    """The configuration that the inventory specifies, with the cluster's current endpoint and certificate SANs."""
    if inventory.invalid & {*(f"kube_{name}" for name in documents.SETTINGS), *control_plane.VARIABLES}:
        return stored  # the inventory check has printed the error, and cluster.yml would apply nothing
    external_etcd = (stored.cluster.get("etcd") or {}).get("external") or {}
    endpoint, sans = str(stored.cluster.get(kubeconfigs.ENDPOINT) or ""), drift.certificate_names(stored.cluster)
    key_file = secret_encryption.configured_file(drift.component_settings(stored.cluster, paths.API_SERVER))
    has_key = encryption.is_requested(inventory) or key_file == secret_encryption.PATH
    settings = documents.settings(
        inventory, endpoint, sans, external_etcd.get("endpoints") or (), has_key, stored.cluster
    )
    return drift.desired_configuration(documents.existing_cluster_documents(settings))


def differences(cluster: Cluster) -> Iterator[Fault]:
    """All differences between the inventory and the cluster."""
    yield from _node_faults(cluster)
    if cluster.kubespray:  # its settings do not come from this collection's variables
        return
    yield from _containerd_faults(cluster)
    # A rotation changes flags and the encryption status temporarily.
    if cluster.stored_config.cluster and cluster.stored_config.kubelet and not cluster.rotation:
        for host, facts in cluster.facts_of(cluster.nodes):
            yield from _manifest_faults(cluster, host, facts.configuration) if facts.configuration else ()
        yield from _setting_faults(cluster)
        is_encrypted = cluster.objects.encryption not in ("", secret_encryption.IDENTITY)
        if cluster.inventory and encryption.is_requested(cluster.inventory) and not is_encrypted:
            message = "encryption at rest is not fully enabled yet, so etcd may contain unencrypted Secrets"
            yield Fault(message, state=WARNING, fix="run cluster.yml", harmless=True)


def _node_faults(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that are not in the inventory, and a kube_version that is older than all nodes."""
    nodes, inventory_names = cluster.objects.nodes, {*cluster.hosts, *cluster.node_names.values()}
    if names := predicates.unknown_nodes((node["name"] for node in nodes), inventory_names):
        subject, which = (f"nodes {abridged(names)} are", "each") if len(names) > 1 else (f"node {names[0]} is", "it")
        fix = f"add {which} to the inventory, or remove it from the cluster (kubectl drain, then kubectl delete node)"
        yield Fault(f"{subject} not in the inventory", state=WARNING, fix=fix)
    desired = versions.parse(str(cluster.desired_config.cluster.get("kubernetesVersion", "")).lstrip("v"))
    oldest = min((version for node in nodes if (version := versions.parse(node["version"]))), default=None)
    if desired and oldest and oldest > desired:
        is_patch = oldest.line == desired.line
        fix = f"set kube_version: {oldest}, " + (
            "or downgrade with upgrade.yml" if is_patch else "because minor downgrades are not supported"
        )
        yield Fault(f"the inventory specifies Kubernetes {desired}, but {oldest} is running", state=WARNING, fix=fix)


def _setting_faults(cluster: Cluster) -> Iterator[Fault]:
    """Settings that differ in the stored configuration, or else in the static pods of a control plane."""
    stored, desired = cluster.stored_config, cluster.desired_config
    if changes := drift.stored_changes(stored, desired):
        yield Fault("the cluster's configuration differs from the inventory", (), WARNING, _summary(changes))
        return  # every host would show the same differences
    sans = drift.certificate_names(stored.cluster)
    for host, view in cluster.views.items():
        components = {name: pod.settings for name, pod in (view.static_pods or {}).items()}
        applied = (cluster.facts[host].configuration or Running()).applied
        if changes := drift.host_changes(Running(components, sans, applied=applied), stored, desired):
            message = f"the settings of {', '.join(changes)} differ from the inventory"
            yield Fault(message, (host,), WARNING, _summary(changes))


def _containerd_faults(cluster: Cluster) -> Iterator[Fault]:
    """Runtimes and imports that were added to containerd's configuration manually and are not in the inventory."""
    for host, facts in cluster.facts_of(cluster.nodes):
        config = runtimes.containerd_config(cluster.inventory, host) if cluster.inventory else {}
        if names := containerd_edits.names(containerd_edits.lost_settings(facts.containerd_edits or {}, config)):
            message = f"containerd's configuration has manual changes: {log_lines.sanitized(', '.join(names))}"
            yield Fault(message, (host,), WARNING, fix=_FIX_MANUAL_CHANGES, harmless=True)


def _manifest_faults(cluster: Cluster, host: str, running: Running) -> Iterator[Fault]:
    """Interrupted and manual changes on a control plane."""
    if running.unverified:
        message = f"a configuration change to {', '.join(running.unverified)} was interrupted before it was verified"
        yield Fault(message, (host,), WARNING, fix="run cluster.yml, which verifies or reverts it", harmless=True)
    for path in running.missing_files:
        message = f"{log_lines.sanitized(path)} is missing, so the static pod that reads it cannot restart"
        fix = "run cluster.yml if it manages the file, or else copy it from another control plane"
        yield Fault(message, (host,), WARNING, fix=fix, harmless=True)
    if moved := manual_changes.moved_data(running, cluster.stored_config):
        message = f"the etcd manifest was edited to use {moved.actual}, but kubeadm would use {moved.generated}"
        yield Fault(log_lines.sanitized(message), (host,), WARNING, fix=_FIX_MANUAL_CHANGES, harmless=True)
    for name, settings in manual_changes.find(running, cluster.stored_config, cluster.desired_config).items():
        message = (
            f"the {name} manifest has manual changes: {log_lines.sanitized(', '.join(settings), MAX_MESSAGE_LENGTH)}"
        )
        yield Fault(message, (host,), WARNING, fix=_FIX_MANUAL_CHANGES, harmless=True)


def _summary(changes: Mapping[str, Sequence[str]]) -> str:
    """The first few changes, sanitized because their values come from the cluster."""
    lines = [line for part_changes in changes.values() for line in part_changes]
    more = f" and {len(lines) - MAX_CHANGES_SHOWN} more" if len(lines) > MAX_CHANGES_SHOWN else ""
    return log_lines.sanitized(", ".join(lines[:MAX_CHANGES_SHOWN])) + more


def unmanaged_cni(cluster: Cluster) -> Iterator[Fault]:
    """A CNI plugin that Helm manages, or that was installed manually with settings that differ from the inventory."""
    cni = next((view.unmanaged_cni for view in cluster.views.values() if view.unmanaged_cni), None)
    inventory = cluster.inventory
    if not cni or cluster.kubespray or inventory is None or cni.plugin != inventory.text("kube_network_plugin"):
        return
    changes = cni_takeover.changes(inventory, cni)
    message = f"{cni.plugin} was installed {'with Helm' if cni.helm else 'manually'}"
    if changes:
        message += f", with settings that are not in the inventory: {cni_takeover.describe(changes)}"
        yield Fault(message, state=WARNING, fix=cni_takeover.advice(changes), harmless=True)
    elif cni.helm:
        yield Fault(message, state=WARNING, harmless=True)


def unfinished_rotation(cluster: Cluster) -> Iterator[Fault]:
    if cluster.rotation:
        yield Fault(stages.status(cluster.rotation), state=WARNING, harmless=True)
    if revived := ",".join(sorted({name for facts in cluster.facts.values() for name in facts.revived_keys})):
        fix = f"run rotate.yml -e kube_rotate={revived}"
        yield Fault(f"a restore has brought back keys that had been rotated: {revived}", fix=fix, harmless=True)


CONDITIONS = (
    Condition(
        "RotationFinished",
        "Until a key rotation ends, the old keys may be accepted, and changes, upgrades and renewals have to wait.",
        "run rotate.yml, which continues or says what it waits for",
        unfinished_rotation,
    ),
    Condition(
        "InventoryAgrees",
        "Settings that are not in the inventory are lost when a host is rebuilt, or may be reverted by cluster.yml.",
        "run cluster.yml, first with --check --diff, or correct the inventory",
        differences,
        ("HostsAnswer", "HostsAreNodes", "ManifestsAreRead", "VersionsAgree"),
    ),
    Condition(
        "CniIsManaged",
        "cluster.yml takes over an unmanaged CNI plugin, and stops if that would change its settings.",
        "run cluster.yml to take over the plugin, or set kube_network_plugin: none to keep managing it yourself",
        unmanaged_cni,
    ),
)
