# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Find the settings of an adopted cluster that are missing from the inventory.

A run removes every setting that the inventory lacks. In the first run on a cluster that was built without this
collection, that would discard what its administrators had configured.
"""

import json
from collections.abc import Iterator, Mapping, Sequence

from ...module_utils._kubeadm import drift, manual_changes
from ...module_utils._kubeadm.defaults import value_of, with_default_items
from ...module_utils._kubeadm.documents import Document, find
from ...module_utils._kubeadm.drift import Configuration, Running
from ...module_utils._kubeadm.manual_changes import CLUSTER_VARIABLE

#: The inventory variable that configures each part.
VARIABLES = {
    drift.ETCD: CLUSTER_VARIABLE,
    **manual_changes.FLAG_VARIABLES,
    drift.CERTIFICATE: "kube_cert_extra_sans",
    drift.KUBELET: "kube_kubelet_config",
    drift.KUBELET_FLAGS: "kube_kubelet_extra_args",
    drift.PROXY_MAP: "kube_proxy_config",
}

# These fields are in every generated document, so their presence does not show that the user chose the value.
_ALWAYS_GENERATED = ("mode", "cgroupDriver")
_KUBEADM_DIRECTORIES = ("/etc/kubernetes/", "/var/lib/etcd")


def settings(
    running: Running, stored: Configuration, documents: Sequence[Document], kubelet_args: Sequence[Mapping[str, object]]
) -> dict[str, list[str]]:
    """The running and stored settings that the inventory lacks, by the variable that would preserve them.

    `documents` and `kubelet_args` are the inventory's kubeadm configuration and its kubelet flags for this host.
    """
    by_variable: dict[str, list[str]] = {}
    for part, setting in _unmanaged_settings(running, stored, documents, kubelet_args):
        variable = CLUSTER_VARIABLE if setting.startswith(("mount ", drift.ENV_PREFIX)) else VARIABLES[part]
        by_variable.setdefault(variable, []).append(setting)
    return {variable: list(dict.fromkeys(lines)) for variable, lines in by_variable.items()}


def is_added_flag(setting: str) -> bool:
    """Whether a setting is a flag that kubeadm never writes and whose value is not a path in kubeadm's directories."""
    is_flag = setting.startswith("--") and not manual_changes.is_default_flag(setting)
    return is_flag and not setting.partition("=")[2].startswith(_KUBEADM_DIRECTORIES)


def _unmanaged_settings(
    running: Running, stored: Configuration, documents: Sequence[Document], kubelet_args: Sequence[Mapping[str, object]]
) -> Iterator[tuple[str, str]]:
    """Yield each setting that the inventory lacks, as (part, setting)."""
    desired = drift.desired_configuration(documents)
    desired_flags = set(map(drift.normalized, drift.flag_lines(kubelet_args)))
    for flag in drift.changeable_flags(running.kubelet_flags):
        if drift.normalized(flag) not in desired_flags:
            yield drift.KUBELET_FLAGS, flag

    network = desired.cluster.get("networking") or {}
    generated = (
        f"--cluster-cidr={network.get('podSubnet')}",
        f"--service-cluster-ip-range={network.get('serviceSubnet')}",
    )
    for name in drift.COMPONENTS:
        desired_settings = set(map(drift.normalized, drift.component_settings(desired.cluster, name)))
        keeps_environment = drift.value_at(desired.cluster, (*drift.COMPONENTS[name], drift.ENVIRONMENT)) is None
        unpatched = [one for one in running.components.get(name, ()) if one not in running.patched.get(name, ())]
        for setting in (*drift.component_settings(stored.cluster, name), *filter(is_added_flag, unpatched)):
            if setting in generated or (setting.startswith(drift.ENV_PREFIX) and keeps_environment):
                continue
            if desired_settings.isdisjoint((drift.normalized(setting), drift.normalized(_with_defaults(setting)))):
                yield name, setting

    desired_sans = drift.certificate_names(desired.cluster)
    yield from ((drift.CERTIFICATE, san) for san in drift.certificate_names(stored.cluster) if san not in desired_sans)

    for part, kind, current, desired_config in (
        (drift.KUBELET, "KubeletConfiguration", stored.kubelet, desired.kubelet),
        (drift.KUBELET, "KubeletConfiguration", running.kubelet, desired.kubelet),
        (drift.PROXY_MAP, "KubeProxyConfiguration", stored.proxy, desired.proxy),
    ):
        in_inventory = dict(drift.leaves(find(documents, kind) or {})).keys() - set(_ALWAYS_GENERATED)
        defaults = dict(drift.leaves(desired_config))
        for path, value in drift.leaves(current):
            ignored = path in in_inventory or path in drift.HOST_SPECIFIC or drift.is_unset(value)
            if not (ignored or drift.equivalent(value, value_of(defaults, path))):
                yield part, f"{path}: {json.dumps(value)}"


def _with_defaults(setting: str) -> str:
    """The flag as it would be generated from the inventory, where a list flag gains kubeadm's default items."""
    name, _equals, value = setting.removeprefix("--").partition("=")
    return next(drift.flag_lines(with_default_items([{"name": name, "value": value}])))
