# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reports the fields of pass-through variables that cluster.yml does not apply."""

from collections.abc import Iterator, Mapping

from ...module_utils._kubeadm import cluster_objects, drift
from .common import about, flags
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .settings import CONFIGURATION, KUBELET_ARGS, KUBELET_CONFIG

_CODE = "W1025"
#: Fields that other checks compare.
_CHECKED_ELSEWHERE = ("imageRepository", "certificatesDir", "etcd.local.dataDir", "etcd.local.imageTag")
#: Keys of a volume that do not cause a manifest to be rewritten.
_VOLUME_DETAILS = ("name", "pathType")


def _unapplied_paths(
    configured: Mapping[str, object], stored: drift.Configuration, desired: drift.Configuration
) -> Iterator[str]:
    """The user's fields that will still differ after the run. A field that a later kubeadm adds is one of them."""
    after, target = (dict(drift.leaves(one.cluster)) for one in (drift.to_store(stored, desired), desired))
    for path, value in drift.leaves(configured):
        if value in (None, "") or path in _CHECKED_ELSEWHERE:
            continue
        is_new_gate = path.startswith("featureGates.") and path not in after
        if is_new_gate or not drift.equivalent(after.get(path), target.get(path)):
            yield path
    for name, section in drift.COMPONENTS.items():
        if set(drift.component_settings(desired.cluster, name)) - set(drift.component_settings(stored.cluster, name)):
            continue  # the manifest is rewritten
        field = (*section, drift.VOLUMES)
        old, new = (
            {volume.get("mountPath"): volume for volume in drift.mappings_at(one, field)}
            for one in (stored.cluster, configured)
        )
        for key in _VOLUME_DETAILS:
            if any(new[path].get(key) not in (None, "", old[path].get(key)) for path in new if path in old):
                yield f"{'.'.join(field)}[].{key}"


def check_cluster_fields(context: Context) -> Iterator[Finding]:
    first, inventory = context.first_control_plane(), context.inventory
    if first is None or not first.stored_config.cluster:
        return
    desired = drift.desired_configuration(context.plan["configuration"])
    for path in _unapplied_paths(inventory.mapping(CONFIGURATION), first.stored_config, desired):
        problem = "differs from the cluster's value, and is not applied to an existing cluster"
        fix = "set it to the value in the cluster, or edit the kubeadm-config ConfigMap, which joins and upgrades read"
        yield about(inventory, _CODE, CONFIGURATION, problem, fix, observed=path)


def check_omitted_fields(context: Context) -> Iterator[Finding]:
    """Report environment variables and disabled add-ons that stay in effect although the inventory omits them."""
    first, inventory = context.first_control_plane(), context.inventory
    if first is None:
        return
    empty_values: dict[tuple[str, ...], str] = {
        **{(*section, drift.ENVIRONMENT): "[]" for section in drift.COMPONENTS.values()},
        **{(section, "disabled"): "false" for section in cluster_objects.ADDONS.values()},
    }
    for path, empty in empty_values.items():
        name = ".".join(path)
        if drift.value_at(first.stored_config.cluster, path) and inventory.nested(CONFIGURATION, name) is None:
            fix = f"copy it from the kubeadm-config ConfigMap, or set it to {empty} to remove it"
            yield about(
                inventory, _CODE, CONFIGURATION, "is omitted, so the cluster keeps its value", fix, observed=name
            )


def check_node_settings(context: Context) -> Iterator[Finding]:
    """Report settings of the kubelet and kube-proxy that have no effect."""
    first, inventory = context.first_control_plane(), context.inventory
    if inventory.nested(KUBELET_CONFIG, "rotateCertificates") is False:
        problem = "is not applied, because kubeadm always sets it to true"
        yield about(inventory, _CODE, KUBELET_CONFIG, problem, "remove it", observed="rotateCertificates")
    is_removed = first is not None and bool(first.stored_config.cluster) and not first.stored_config.proxy
    has_no_proxy = inventory.nested(CONFIGURATION, "proxy.disabled") or (
        is_removed and context.plan["repair"]["unmanaged_network"]
    )
    if has_no_proxy and inventory.mapping("kube_proxy_config"):
        problem = "is not applied, because kube-proxy is disabled or was removed"
        yield about(inventory, _CODE, "kube_proxy_config", problem, "remove it", observed="")
    for host, facts in context.found(inventory.nodes):
        running = facts.running_config
        for name, value in dict(flags(inventory.records(KUBELET_ARGS, host))).items() if running.kubelet else ():
            if name in drift.JOIN_FLAGS and drift.flag_value(running.kubelet_flags, name) != value:
                problem = "differs from the kubelet's flag, and is applied only when a node joins"
                fix = "set it to the kubelet's value, or remove the node and add it again"
                yield about(inventory, _CODE, KUBELET_ARGS, problem, fix, host, observed=name)


HOST_RULES = (
    HostRule(_CODE, check_cluster_fields, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule(_CODE, check_omitted_fields, runs_for={BUILD}, in_repair=False),
    HostRule(_CODE, check_node_settings, runs_for={BUILD}, in_repair=False),
)
