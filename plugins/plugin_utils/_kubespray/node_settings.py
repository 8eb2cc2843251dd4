# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translates the settings of a node's kubelet and containerd into inventory variables."""

from __future__ import annotations

import json
import posixpath
from collections import Counter
from collections.abc import Mapping, Sequence

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import REGISTRIES, Survey
from ...module_utils._core.module import Json
from ...module_utils._host.runtime import CONTAINERD
from ...module_utils._kubeadm import defaults, drift
from ...module_utils._kubeadm.documents import merge
from .component_settings import Variables

_IMAGES = "io.containerd.cri.v1.images"
_KUBEADM_FLAGS = (*drift.JOIN_FLAGS, "config", "kubeconfig", "bootstrap-kubeconfig")
_KUBEADM_FIELDS = ("apiVersion", "kind", "containerRuntimeEndpoint", "rotateCertificates")
# kubeadm chooses one of these on each host.
_RESOLVER_FILES = {"/etc/resolv.conf", "/run/systemd/resolve/resolv.conf"}
_ANY_VALUE = object()
_RUNC = {"Root": "", "SystemdCgroup": True, "BinaryName": layout.RUNC}
# What kubespray writes although it is containerd's default, or what the container_runtime role sets.
_CONTAINERD_DEFAULTS: Json = {
    "version": _ANY_VALUE,
    "root": CONTAINERD.data_directory,
    "state": "/run/containerd",
    "oom_score": 0,
    "grpc": {"max_recv_message_size": 1 << 24, "max_send_message_size": 1 << 24},
    "debug": {"address": "", "level": "info", "format": "", "uid": 0, "gid": 0},
    "metrics": {"address": "", "grpc_histogram": False},
    "plugins": {
        "io.containerd.cri.v1.runtime": {
            "max_container_log_line_size": 16384,
            "enable_selinux": False,
            "disable_apparmor": False,
            "tolerate_missing_hugetlb_controller": True,
            "disable_hugetlb_controller": True,
            "containerd": {
                "default_runtime_name": "runc",
                "runtimes": {"runc": {"runtime_type": "io.containerd.runc.v2", "options": _RUNC}},
            },
        },
        _IMAGES: {
            "snapshotter": "overlayfs",
            "image_pull_progress_timeout": "5m",
            "pinned_images": {"sandbox": _ANY_VALUE},
            "registry": {"config_path": REGISTRIES},
        },
        "io.containerd.nri.v1.nri": {"disable": False},
    },
}


def without(settings: Json, default: Json) -> Json:
    """The settings that are neither empty nor equal to their default."""
    result = {}
    for key, value in settings.items():
        own = without(value, default.get(key) or {}) if isinstance(value, dict) else value
        if own not in ({}, None) and default.get(key) not in (own, _ANY_VALUE):
            result[key] = own
    return result


def most_common(values: Sequence[object]) -> object:
    """On a tie the last value wins, because workers follow the control planes, and new nodes are mostly workers."""
    return json.loads(Counter(map(json.dumps, reversed(values))).most_common(1)[0][0])


def kubelet(host: Survey, network: Mapping[str, str]) -> Json:
    """The KubeletConfiguration of a host, without kubeadm's defaults."""
    config = json.loads(layout.in_new_pki(json.dumps(host.documents[layout.KUBELET_CONFIG])))
    config = without(config, {**defaults.kubelet_defaults(network), **dict.fromkeys(_KUBEADM_FIELDS, _ANY_VALUE)})
    # The collection would add the thresholds that evictionHard omits, although they are off now.
    return {**config, defaults.MERGE_EVICTION: False} if defaults.omitted_thresholds(config) else config


def split_kubelets(nodes: Mapping[str, Survey], network: Mapping[str, str]) -> tuple[Json, dict[str, Json]]:
    """The cluster's kubelet settings, and those that each node merges over them."""
    configs = {name: kubelet(host, network) for name, host in nodes.items()}
    if {config.get("resolvConf") for config in configs.values()} == _RESOLVER_FILES:
        configs = {name: without(config, {"resolvConf": _ANY_VALUE}) for name, config in configs.items()}
    addresses = [ip for host in nodes.values() for ip in dict(host.kubelet_flags).get("node-ip", "").split(",")]
    shared = {}
    for key in next(iter(configs.values())):
        values = [config.get(key) for config in configs.values()]
        common = most_common(values)
        is_personal = key == "providerID" or common in addresses
        if not is_personal and all(value is not None and merge(common, value) == value for value in values):
            shared[key] = common
    return shared, {name: without(config, shared) for name, config in configs.items()}


def mirrors(host: Survey) -> dict[str, list[str]]:
    """The mirrors of each registry. The list is empty if its hosts.toml says more than kube_registry_mirrors can."""
    result = {}
    for path, document in host.documents.items():
        if path.startswith(REGISTRIES):
            name, hosts = posixpath.basename(posixpath.dirname(path)), document.get("host") or {}
            plain = {"capabilities": ["pull", "resolve"], "skip_verify": False}
            default = {url: {**plain, "override_path": "/v2/" in url.rstrip("/")} for url in hosts}
            result[name] = [] if without(document, {"server": f"https://{name}", "host": default}) else list(hosts)
    return result


def sandbox_image(host: Survey) -> str:
    path = ("plugins", _IMAGES, "pinned_images", "sandbox")
    return str(drift.value_at(host.documents[CONTAINERD.config], path) or "")


def host_variables(host: Survey) -> Variables:
    """Without its base spec and limits, containerd 2 would allow containers only 1024 open files."""
    config = without(host.documents[CONTAINERD.config], _CONTAINERD_DEFAULTS)
    specs = [str(value) for key, value in drift.leaves(config) if key.endswith(".base_runtime_spec")]
    files = {path: host.texts.get(path, "") for path in specs}
    files[layout.drop_in_path(layout.CONTAINERD_UNIT)] = layout.drop_in(host.texts[layout.CONTAINERD_UNIT])
    flags = [(name, value) for name, value in host.kubelet_flags if name not in _KUBEADM_FLAGS]
    return {
        "kube_kubelet_extra_args": [{"name": name, "value": layout.in_new_pki(value)} for name, value in flags],
        "kube_swap_off": host.documents[layout.KUBELET_CONFIG].get("failSwapOn") is not False,
        "kube_registry_mirrors": {name: urls for name, urls in mirrors(host).items() if urls},
        "kube_containerd_config": config,
        "container_runtime_files": [{"path": path, "content": text} for path, text in files.items() if text],
    }
