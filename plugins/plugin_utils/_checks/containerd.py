# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks kube_containerd_config for settings that containerd 2 or its CRI plugin rejects or ignores.

The keys are those of cmd/containerd/server/config and internal/cri/config in containerd 2.0 to 2.4. An unknown key is a
warning, because a later release may have it. Values are not shown: this variable can hold registry credentials.
"""

import posixpath
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ...module_utils._kubeadm.documents import CRI_SOCKET
from ...module_utils._runtime import toml
from .._inventory.accepted import VALUE_TYPES, is_of_type
from .._inventory.model import Inventory
from .._inventory.spelling import closest
from .._plan.runtimes import containerd_config
from .common import Rule, about, nested, socket_path
from .findings import Finding

VARIABLE = "kube_containerd_config"

_FATAL, _IGNORED = "E0860", "W0861"
_IMAGES, _RUNTIME = "io.containerd.cri.v1.images", "io.containerd.cri.v1.runtime"
_SERVER = "io.containerd.grpc.v1.cri"  # containerd 1 had all CRI settings here
_CERTS_DIR, _CNI_DIR = "/etc/containerd/certs.d", "/etc/cni/net.d"
_RUNC = "io.containerd.runc.v2"
_MAX_CONFIG_VERSION = 4

Path = tuple[str, ...]
_AUTH = "username password auth identitytoken"
_REGISTRY: Path = ("plugins", _IMAGES, "registry")
_RUNTIMES: Path = ("plugins", _RUNTIME, "containerd", "runtimes")

# The keys of each table, with their type: a kind from _inventory/accepted.py, [] for a list, {} for a table.
_TABLES: dict[Path, str] = {
    (): """version:int root state temp plugin_dir oom_score:int imports:[] disabled_plugins:[] required_plugins:[]
        grpc:{} ttrpc:{} debug:{} metrics:{} cgroup:{} plugins:{} proxy_plugins:{} timeouts:{} stream_processors:{}""",
    ("plugins", _IMAGES): """snapshotter disable_snapshot_annotations:bool discard_unpacked_layers:bool pinned_images:{}
        runtime_platforms:{} registry:{} image_decryption:{} max_concurrent_downloads:int stats_collect_period:int
        concurrent_layer_fetch_buffer:int image_pull_progress_timeout:duration image_pull_with_sync_fs:bool
        use_local_image_pull:bool""",
    _REGISTRY: "config_path mirrors:{} configs:{} auths:{} headers:{}",
    (*_REGISTRY, "configs", "*"): "auth:{}",
    (*_REGISTRY, "configs", "*", "auth"): _AUTH,
    ("plugins", _RUNTIME): """containerd:{} cni:{} enable_selinux:bool selinux_category_range:int enable_criu:bool
        max_container_log_line_size:int disable_apparmor:bool restrict_oom_score_adj:bool disable_proc_mount:bool
        unset_seccomp_profile tolerate_missing_hugetlb_controller:bool disable_hugetlb_controller:bool
        device_ownership_from_security_context:bool ignore_image_defined_volumes:bool netns_mounts_under_state_dir:bool
        enable_unprivileged_ports:bool enable_unprivileged_icmp:bool enable_cdi:bool cdi_spec_dirs:[]
        drain_exec_sync_io_timeout:duration ignore_deprecation_warnings:[] stats_collect_period:duration
        stats_retention_period:duration""",
    ("plugins", _RUNTIME, "cni"): """bin_dir bin_dirs:[] conf_dir max_conf_num:int setup_serially:bool conf_template
        ip_pref use_internal_loopback:bool""",
    _RUNTIMES[:-1]: """default_runtime_name runtimes:{} ignore_blockio_not_enabled_errors:bool
        ignore_rdt_not_enabled_errors:bool""",
    (*_RUNTIMES, "*"): """runtime_type runtime_path pod_annotations:[] container_annotations:[] options:{} snapshotter
        privileged_without_host_devices:bool privileged_without_host_devices_all_devices_allowed:bool sandboxer io_type
        cgroup_writable:bool base_runtime_spec cni_conf_dir cni_max_conf_num:int disable_pause_image_pull:bool""",
    ("plugins", _SERVER): """disable_tcp_service:bool stream_server_address stream_server_port enable_tls_streaming:bool
        stream_idle_timeout:duration x509_key_pair_streaming:{}""",
}
KEYS = {path: dict(word.partition(":")[::2] for word in words.split()) for path, words in _TABLES.items()}
_REPLACEMENTS = {
    "mirrors": "use kube_registry_mirrors",
    "sandbox_image": "use kube_sandbox_image",
    "systemd_cgroup": "delete it: runc uses the systemd cgroup driver already",
    "tls": "use kube_registries",
}


class _Problem(NamedTuple):
    code: str
    path: Path
    message: str
    fix: str


def _toml_path(path: Path) -> str:
    return ".".join(f'"{key}"' if "." in key else key for key in path)


def _as_table(value: object) -> dict[str, object]:
    return {str(key): item for key, item in value.items()} if isinstance(value, Mapping) else {}


def _key_problems(table: object, path: Path = (), pattern: Path = ()) -> Iterator[_Problem]:
    """Unknown keys and values of a wrong type in a table and below it."""
    known = KEYS.get(pattern)
    for key, value in _as_table(table).items():
        key_path = (*path, key)
        if known is None:
            yield from _key_problems(value, key_path, (*pattern, "*" if (*pattern, "*") in KEYS else key))
        elif key not in known:
            yield from _unknown_key_problems(key_path, value, known)
        elif value is not None and (expected := _expected_type(known[key], value)):
            yield _Problem(
                _FATAL, key_path, f"must be {expected}, or containerd would not load it", "use a value of that type"
            )
        else:
            yield from _key_problems(value, key_path, (*pattern, key))


def _expected_type(kind: str, value: object) -> str:
    """The name of the expected type if the value has another type, otherwise ""."""
    if kind == "[]":
        return "" if isinstance(value, list) else "a list"
    if kind == "{}":
        return "" if isinstance(value, Mapping) else "a dict"
    if kind == "" or (kind == "duration" and value == ""):
        return "" if isinstance(value, str) else VALUE_TYPES[""].name
    return "" if is_of_type(kind, value) else VALUE_TYPES[kind].name


def _unknown_key_problems(path: Path, value: object, siblings: Mapping[str, str]) -> Iterator[_Problem]:
    """Report a key that is unknown in its table, and suggest where it belongs."""
    key, is_old = path[-1], path[:2] == ("plugins", _SERVER)
    if is_old and key in ("containerd", "registry") and _as_table(value):  # containerd 2 split these tables
        for inner, item in _as_table(value).items():
            yield from _unknown_key_problems((*path, inner), item, {})
        return
    locations = [(*table, key) for table, keys in KEYS.items() if key in keys]
    locations += [("plugins", key)] if key.startswith("io.containerd.") else []
    similar = closest(key, siblings)
    fix = (
        f"move it to {_toml_path(locations[0])}" if locations else f"rename it to {similar}" if similar else "delete it"
    )
    problem = "is in a containerd 1 table that containerd 2 may ignore" if is_old else "is ignored by containerd"
    yield _Problem(_IGNORED, path, problem, _REPLACEMENTS.get(key, fix))


def _daemon_problems(config: Mapping[str, object]) -> Iterator[_Problem]:
    """Check that containerd can load the file, and serves the CRI on the socket that the kubelet uses."""
    version = config.get("version")
    if isinstance(version, int) and version > _MAX_CONFIG_VERSION:
        yield _Problem(_FATAL, ("version",), "is not a config version that containerd supports", "omit version")
    for key in ("disabled_plugins", "required_plugins"):
        names = config.get(key)
        for name in map(str, names if isinstance(names, list) else ()):
            if key == "disabled_plugins" and name in ("cri", _SERVER, _IMAGES, _RUNTIME):
                yield _Problem(_FATAL, (key,), f"lists {name}, but the kubelet needs the CRI", "delete this entry")
            elif "." not in name:
                problem = f"lists {name}, which is not a plugin ID: containerd would not start"
                yield _Problem(_FATAL, (key,), problem, "use the form TYPE.ID, as listed by `ctr plugins ls`")
    for name in _as_table(config.get("plugins")):
        if name.count(".") < 3:
            fix = f"use the full plugin ID as one key: io.containerd.TYPE.VERSION.NAME, for the CRI {_RUNTIME}"
            yield _Problem(_IGNORED, ("plugins", name), "is not a plugin ID", fix)
    socket = socket_path(CRI_SOCKET)
    for path in (("grpc", "address"), ("plugins", "io.containerd.server.v1.grpc", "address")):
        if socket_path(str(nested(config, *path) or socket)) != socket:
            yield _Problem(_FATAL, path, f"must be {socket}, the socket that the kubelet and kubeadm use", "delete it")


def _registry_problems(config: Mapping[str, object], dependent: str) -> Iterator[_Problem]:
    """`dependent` names a variable in use that needs containerd's registry directory, if there is one."""
    registry = _as_table(nested(config, *_REGISTRY))
    directories = str(registry.get("config_path", _CERTS_DIR))
    if registry.get("mirrors") and directories:
        problem = "cannot be combined with config_path, which this collection sets: the CRI plugin would not load"
        yield _Problem(_FATAL, (*_REGISTRY, "mirrors"), problem, _REPLACEMENTS["mirrors"])
    if dependent and _CERTS_DIR not in map(posixpath.normpath, directories.split(":")):
        problem = f"does not include {_CERTS_DIR}, so {dependent} has no effect"
        yield _Problem(_IGNORED, (*_REGISTRY, "config_path"), problem, "delete it")
    elif ":" in directories and nested(config, "plugins", _IMAGES, "use_local_image_pull") is not True:
        problem = "is a list, which containerd's transfer service reads as one directory, so no hosts.toml is used"
        fix = f"name one directory, or set use_local_image_pull: true in {_toml_path(_REGISTRY[:-1])}"
        yield _Problem(_IGNORED, (*_REGISTRY, "config_path"), problem, fix)


def _format_problems(value: object, path: Path = ()) -> Iterator[_Problem]:
    """Values that config.toml cannot hold."""
    for key, item in _as_table(value).items():
        yield from _format_problems(item, (*path, key))
    try:
        toml.dump({} if isinstance(value, Mapping) else {"value": value})
    except ValueError:
        yield _Problem(_FATAL, path, "is empty or cannot be written as TOML", "give it a value, or delete it")


def _runtime_problems(config: Mapping[str, object]) -> Iterator[_Problem]:
    """Check the runtimes. Problems are only warnings, because an imported file may complete a runtime."""
    runtimes = _as_table(nested(config, *_RUNTIMES))
    default = (*_RUNTIMES[:-1], "default_runtime_name")
    if nested(config, *default) not in (None, "runc", *runtimes):
        problem = "names a runtime that is not defined here: the CRI plugin would not load"
        yield _Problem(_IGNORED, default, problem, "define it in runtimes, unless an imported file does")
    for name, runtime in runtimes.items():
        driver = nested(_as_table(runtime), "options", "SystemdCgroup")
        if driver is False or (driver is None and name != "runc" and _as_table(runtime).get("runtime_type") == _RUNC):
            problem = "uses the cgroupfs driver, but the kubelet uses systemd"
            yield _Problem(_IGNORED, (*_RUNTIMES, name), problem, "set SystemdCgroup: true in its options")


def _cni_problems(config: Mapping[str, object], plugin: str) -> Iterator[_Problem]:
    path = ("plugins", _RUNTIME, "cni", "conf_dir")
    if plugin not in ("manifests", "none") and posixpath.normpath(str(nested(config, *path) or _CNI_DIR)) != _CNI_DIR:
        yield _Problem(_IGNORED, path, f"is not {_CNI_DIR}, where {plugin} puts its configuration", "delete it")


def check_containerd_config(inventory: Inventory) -> Iterator[Finding]:
    """Check that containerd starts with the user's settings and that they take effect."""
    for host in inventory.holders(VARIABLE):
        config = inventory.mapping(VARIABLE, host)
        in_use = (name for name in ("kube_registry_mirrors", "kube_registries") if inventory.mapping(name, host))
        for problem in (
            *_key_problems(config),
            *_format_problems({**config, "imports": config.get("imports") or []}),  # as the role does
            *_daemon_problems(config),
            *_registry_problems(config, next(in_use, "")),
            *_runtime_problems(containerd_config(inventory, host)),
            *_cni_problems(config, inventory.text("kube_network_plugin")),
        ):
            yield about(inventory, problem.code, VARIABLE, problem.message, problem.fix, host, _toml_path(problem.path))


INVENTORY_RULES = (Rule(_FATAL, check_containerd_config),)
