# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translates the settings of a node's container runtime into inventory variables.

Those of an unmanaged containerd apply to new nodes, and to the node itself when it is handed over.
"""

import posixpath
from urllib.parse import urlsplit

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import CONTAINERD_DEFAULTS, REGISTRIES, Survey
from ...module_utils._core.module import Json
from ...module_utils._host.runtime import CONTAINERD, by_socket
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import merge
from ...module_utils._runtime import containerd_edits
from .._checks.common import socket_path
from .._checks.containerd import KEYS
from .component_settings import Variables
from .node_settings import ANY_VALUE, without

_IMAGES, _RUNTIME, _VERSION_2 = (
    "io.containerd.cri.v1.images",
    "io.containerd.cri.v1.runtime",
    "io.containerd.grpc.v1.cri",
)
_CNI_BINARIES = "/opt/cni/bin"
_PULL = {"pull", "resolve"}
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
# What `containerd config default` of 1.6 and 1.7 wrote, and 2.x no longer lists. The file outlives a package upgrade.
_OLD_DEFAULTS: Json = {
    "imports": [],
    "plugin_dir": "",
    "grpc": {"address": socket_path(CONTAINERD.cri_socket), "uid": 0, "gid": 0}
    | dict.fromkeys(("tcp_address", "tcp_tls_ca", "tcp_tls_cert", "tcp_tls_key"), ""),
    "ttrpc": {"address": "", "uid": 0, "gid": 0},
    "plugins": {
        _RUNTIME: {
            "cni": {"bin_dir": _CNI_BINARIES},
            "containerd": {"runtimes": {"runc": {"options": {"CriuPath": "", "NoPivotRoot": False}}}},
        },
        "io.containerd.internal.v1.restart": {"interval": "10s"},
        "io.containerd.monitor.v1.cgroups": {"no_prometheus": False},
        "io.containerd.runtime.v1.linux": ANY_VALUE,
        "io.containerd.runtime.v2.task": {"sched_core": False},
        "io.containerd.snapshotter.v1.aufs": ANY_VALUE,
        **{f"io.containerd.snapshotter.v1.{name}": {"root_path": ""} for name in ("btrfs", "zfs")},
        "io.containerd.snapshotter.v1.devmapper": {"async_remove": False, "discard_blocks": False}
        | dict.fromkeys(("base_image_size", "fs_options", "fs_type", "pool_name", "root_path"), ""),
    },
}
_UNPACK = ("plugins", "io.containerd.transfer.v1.local", "unpack_config")
_DEFAULT_UNPACK = [("overlayfs", "")]  # for the platform of the host, which a new node may not have
_REGISTRY = ("plugins", _IMAGES, "registry")
# The defaults of containerd's versions. In the inventory, either would make containerd 2 ignore all hosts.toml files.
_DEFAULT_CONFIG_PATHS = ("", f"{REGISTRIES}:/etc/docker/certs.d")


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
    # kubespray's file names only what it sets, and an adopted inventory may repeat that.
    default = {} if host.is_kubesprays else host.documents.get(CONTAINERD_DEFAULTS, {})
    config = in_version_3(host.documents.get(CONTAINERD.config, {}))
    if [
        (one.get("snapshotter"), one.get("differ", "")) for one in drift.mappings_at(config, _UNPACK)
    ] == _DEFAULT_UNPACK:
        del config["plugins"][_UNPACK[1]][_UNPACK[2]]
    registry = drift.value_at(config, _REGISTRY) or {}
    if registry.get("config_path") in _DEFAULT_CONFIG_PATHS:
        del registry["config_path"]
    elif ":" in registry.get("config_path", ""):
        config["plugins"][_IMAGES]["use_local_image_pull"] = True  # the transfer service does not split the list
    config = without(config, in_version_3(default))
    return config if host.is_kubesprays else without(config, _OLD_DEFAULTS)


def mirrors(host: Survey) -> dict[str, list[str]]:
    """The mirrors of each registry. The list is empty if its hosts.toml says more than kube_registry_mirrors can."""
    registry = drift.value_at(_settings(host), _REGISTRY) or {}
    inline, directories = registry.get("mirrors") or {}, registry.get("config_path", REGISTRIES).split(":")
    result = {name.replace("*", "_default"): list(entry.get("endpoint", ())) for name, entry in inline.items()}
    for path, document in host.documents.items():
        if path.startswith(REGISTRIES) and REGISTRIES in map(posixpath.normpath, directories):
            name = posixpath.basename(posixpath.dirname(path))
            result[name] = _mirror_urls(name, document)
    return result


def _mirror_urls(name: str, document: Json) -> list[str]:
    """The hosts of a hosts.toml, and then its server unless containerd falls back to that anyway."""
    own = {key: value for key, value in document.items() if key not in ("server", "host")}
    server, hosts = document.get("server", f"https://{name}").rstrip("/"), dict(document.get("host") or {})
    if server not in (f"https://{name}", *["https://registry-1.docker.io"] * (name == "docker.io")):
        hosts.setdefault(server, own)
    elif own:
        return []
    for url, settings in hosts.items():
        skip_verify = ANY_VALUE if urlsplit(url).scheme == "http" else False
        plain = {"capabilities": ANY_VALUE, "skip_verify": skip_verify, "override_path": "/v2/" in url.rstrip("/")}
        if "://" not in url or without(settings, plain) or not set(settings.get("capabilities", _PULL)) >= _PULL:
            return []
    return list(hosts)


def registries_with_tls(host: Survey) -> list[str]:
    """The registries with TLS settings in config.toml. Only containerd 1 reads them."""
    configs = drift.value_at(host.setup.containerd_edits, containerd_edits.REGISTRIES) or {}
    return [name for name in configs if "tls" in configs[name]]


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
