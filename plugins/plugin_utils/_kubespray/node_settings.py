# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translates the settings of a node's kubelet into inventory variables."""

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence

from ...module_utils._adoption.survey import Survey
from ...module_utils._core import versions
from ...module_utils._core.module import Json
from ...module_utils._host.network import SYSTEMD_RESOLVER_FILE
from ...module_utils._kubeadm import defaults, drift
from ...module_utils._kubeadm.documents import merge
from .._checks.settings import is_true
from .._checks.takeover import FIELD_FLAGS
from .._inventory.model import parse_address
from .component_settings import Variables, explicit

_KUBEADM_FLAGS = (*drift.JOIN_FLAGS, "config", "kubeconfig", "bootstrap-kubeconfig")
_LOCAL_FLAGS = ("provider-id", "manifest-url-header", "storage-driver-password", "cgroup-driver", "cluster-domain")
_KUBEADM_FIELDS = ("apiVersion", "kind", "containerRuntimeEndpoint", "rotateCertificates")
# kubeadm chooses one of these on each host.
_RESOLVER_FILES = {"/etc/resolv.conf", SYSTEMD_RESOLVER_FILE}
ANY_VALUE = object()


def without(settings: Json, default: Json) -> Json:
    """The settings that are neither empty nor equal to their default."""
    result = {}
    for key, value in settings.items():
        if default.get(key) is ANY_VALUE:
            continue
        own = without(value, default.get(key) or {}) if isinstance(value, dict) else value
        if own not in ({}, None) and default.get(key) != own:
            result[key] = own
    return result


def most_common(values: Sequence[object]) -> object:
    """On a tie the last value wins, because workers follow the control planes, and new nodes are mostly workers."""
    return json.loads(Counter(map(json.dumps, reversed(values))).most_common(1)[0][0])


def kubelet(host: Survey, network: Mapping[str, str], version: str) -> Json:
    """The KubeletConfiguration of a host, without kubeadm's defaults."""
    config = json.loads(host.in_new_pki(json.dumps(host.documents[host.kubelet_config_path])))
    if servers := dict([*host.kubelet_flags, *host.added_kubelet_flags]).get("cluster-dns"):
        config["clusterDNS"] = servers.split(",")
    config = without(config, {**defaults.kubelet_defaults(network), **dict.fromkeys(_KUBEADM_FIELDS, ANY_VALUE)})
    config = config if host.is_kubesprays else explicit(config, {})
    # The collection would add the thresholds that evictionHard omits, although they are off now.
    omitted = defaults.omitted_thresholds(config)
    if omitted and versions.is_before(version, "1.33"):
        return dict(merge(config, {"evictionHard": dict.fromkeys(omitted, "0%")}))
    return {**config, defaults.MERGE_EVICTION: False} if omitted else dict(config)


def split_kubelets(
    nodes: Mapping[str, Survey], network: Mapping[str, str], version: str
) -> tuple[Json, dict[str, Json]]:
    """The cluster's kubelet settings, and those that each node merges over them."""
    configs = {name: kubelet(host, network, version) for name, host in nodes.items()}
    resolvers = {config.get("resolvConf", "/etc/resolv.conf") for config in configs.values()}
    if SYSTEMD_RESOLVER_FILE in resolvers and resolvers <= _RESOLVER_FILES:
        configs = {name: without(config, {"resolvConf": ANY_VALUE}) for name, config in configs.items()}
    addresses = [ip for host in nodes.values() for ip in dict(host.kubelet_flags).get("node-ip", "").split(",")]
    shared = {}
    for key in next(iter(configs.values())):
        values = [config.get(key) for config in configs.values()]
        common = most_common(values)
        is_personal = key == "providerID" or common in addresses
        if not is_personal and all(value is not None and merge(common, value) == value for value in values):
            shared[key] = common
    return shared, {name: without(config, shared) for name, config in configs.items()}


def local_flags(host: Survey) -> list[str]:
    """The added flags that stay out of the inventory: those that are specific to the host, secret or managed."""
    return [
        name
        for name, value in _own_flags(host.added_kubelet_flags)
        if name in _LOCAL_FLAGS or parse_address(value) or re.search(r"^/|\s", value)
    ]


def _own_flags(flags: Sequence[tuple[str, str]]) -> list[tuple[str, str]]:
    return [one for one in flags if one[0] not in _KUBEADM_FLAGS and not f"--{'='.join(one)}".startswith(FIELD_FLAGS)]


def host_variables(host: Survey) -> Variables:
    local = local_flags(host)
    added = [flag for flag in host.added_kubelet_flags if flag[0] not in local]
    flags = _own_flags([*host.kubelet_flags, *added])
    fails_with_swap = dict(flags).get("fail-swap-on", host.documents[host.kubelet_config_path].get("failSwapOn"))
    return {
        "kube_kubelet_extra_args": [{"name": name, "value": host.in_new_pki(value)} for name, value in flags],
        "kube_swap_off": fails_with_swap is None or is_true(fails_with_swap),
    }
