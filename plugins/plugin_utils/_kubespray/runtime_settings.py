# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translates the settings of a node's container runtime into inventory variables.

Those of an unmanaged containerd apply to new nodes, and to the node itself when it is handed over.
"""

from __future__ import annotations

import posixpath

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import CONTAINERD_DEFAULTS, REGISTRIES, Survey
from ...module_utils._core.module import Json
from ...module_utils._host.runtime import CONTAINERD, by_socket
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import merge
from .._checks.containerd import KEYS
from .component_settings import Variables
from .node_settings import ANY_VALUE, without

_IMAGES, _RUNTIME, _VERSION_2 = (
    "io.containerd.cri.v1.images",
    "io.containerd.cri.v1.runtime",
    "io.containerd.grpc.v1.cri",
)
_CNI_BINARIES = "/opt/cni/bin"
_RUNC = {"Root": "", "SystemdCgroup": ANY_VALUE, "BinaryName": layout.RUNC}
# What kubespray writes although it is containerd's default, or what the container_runtime role sets.
_CONTAINERD_DEFAULTS: Json = {
    "version": ANY_VALUE,
    "root": CONTAINERD.data_directory,
    "state": "/run/containerd",
    "oom_score": 0,
    "grpc": {"max_recv_message_size": 1 << 24, "max_send_message_size": 1 << 24},
    "debug": {"address": "", "level": "info", "format": "", "uid": 0, "gid": 0},
    "metrics": {"address": "", "grpc_histogram": False},
    "plugins": {
        _RUNTIME: {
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
            "pinned_images": {"sandbox": ANY_VALUE},
            "registry": {"config_path": REGISTRIES, "mirrors": ANY_VALUE},
        },
        "io.containerd.nri.v1.nri": {"disable": False},
    },
}


def in_version_3(config: Json) -> Json:
    """Distribute the single CRI table of containerd 1. Keys that containerd 2 no longer has are dropped."""
    # Version 1 has short plugin names, which containerd 2 rejects.
    plugins = {name: table for name, table in config.get("plugins", {}).items() if "." in name}
    old = plugins.pop(_VERSION_2, None) or config.get("plugins", {}).get("cri", {})
    disabled = [name for name in config.get("disabled_plugins", ()) if "." in name]
    if "sandbox_image" in old:
        old = {**old, "pinned_images": {"sandbox": old["sandbox_image"]}}
    tables = {_IMAGES: {**old, **old.get("containerd", {})}, _VERSION_2: old}
    tables[_RUNTIME] = {key: value for key, value in old.items() if key not in KEYS["plugins", _IMAGES]}
    moved = {name: _known(table, ("plugins", name)) for name, table in tables.items()}
    return {**config, "disabled_plugins": disabled or None, "plugins": merge(moved, plugins)}


def _known(table: Json, pattern: tuple[str, ...]) -> Json:
    return {
        key: _known(value, (*pattern, "*" if (*pattern, "*") in KEYS else key)) if isinstance(value, dict) else value
        for key, value in table.items()
        if key in KEYS.get(pattern, table)
    }


def _settings(host: Survey) -> Json:
    """What differs from the defaults of the installed version. Most files are an edited `containerd config default`."""
    if not by_socket(host.runtime_endpoint).uses_cri_plugin:
        return {}
    # kubespray's file names only what it sets, and inventories of earlier releases repeat that.
    default = {} if host.is_kubesprays else host.documents.get(CONTAINERD_DEFAULTS, {})
    config = host.documents.get(CONTAINERD.config, {})
    return without(in_version_3(config), in_version_3(default))


def mirrors(host: Survey) -> dict[str, list[str]]:
    """The mirrors of each registry. The list is empty if its hosts.toml says more than kube_registry_mirrors can."""
    inline = drift.value_at(_settings(host), ("plugins", _IMAGES, "registry", "mirrors")) or {}
    result = {name.replace("*", "_default"): list(entry.get("endpoint", ())) for name, entry in inline.items()}
    for path, document in host.documents.items():
        if path.startswith(REGISTRIES):
            name, hosts = posixpath.basename(posixpath.dirname(path)), document.get("host") or {}
            plain = {"capabilities": ["pull", "resolve"], "skip_verify": False}
            default = {url: {**plain, "override_path": "/v2/" in url.rstrip("/")} for url in hosts}
            result[name] = [] if without(document, {"server": f"https://{name}", "host": default}) else list(hosts)
    return result


def sandbox_image(host: Survey) -> str:
    return str(drift.value_at(_settings(host), ("plugins", _IMAGES, "pinned_images", "sandbox")) or "")


def host_variables(host: Survey) -> Variables:
    """Without its base spec and limits, containerd 2 would allow containers only 1024 open files."""
    config = without(_settings(host), _CONTAINERD_DEFAULTS)
    cni = drift.value_at(config, ("plugins", _RUNTIME, "cni")) or {}
    if "bin_dir" in cni:  # a new node has its plugins in the standard directory
        cni["bin_dirs"] = list(dict.fromkeys([cni.pop("bin_dir"), _CNI_BINARIES]))
    specs = [str(value) for key, value in drift.leaves(config) if key.endswith(".base_runtime_spec")]
    files = {path: host.texts.get(path, "") for path in specs}
    unit = next(filter(None, map(host.texts.get, layout.CONTAINERD_UNITS)), "")
    files[layout.drop_in_path(layout.CONTAINERD_UNIT)] = layout.drop_in(unit)
    return {
        "kube_registry_mirrors": {name: urls for name, urls in mirrors(host).items() if urls},
        "kube_containerd_config": config,
        "container_runtime_files": [{"path": path, "content": text} for path, text in files.items() if text],
    }
