# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Detect configuration drift in a running cluster, and compute what must change on each host.

Three configurations are compared:

- desired: from the inventory
- stored: in the cluster's ConfigMaps, which joins and upgrades read
- running: each host's static pod manifests, API server certificate and kubelet files

A host changes if its running configuration differs from the desired one, so an interrupted change can be resumed. The
stored configuration is updated last. Until then, the stored configuration and each host's journal record the previous
flags and SANs, so that obsolete ones can be removed. The kubelet and kube-proxy need no such record: any setting of
theirs that is neither desired nor a kubeadm default is removed.
"""

from __future__ import annotations

import copy
import hashlib
import json
import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, NamedTuple

from .._api.schema import Pod
from .._core import quantities
from .._core.addresses import canonical
from .._core.module import Json
from .._core.paths import API_SERVER, CA_CERTIFICATE
from .._etcd import data_guard
from .._pki import kubeconfigs
from . import defaults
from .documents import Document, find, merge, seconds

KUBELET = "kubelet"
KUBELET_FLAGS = "kubeadm-flags.env"
CERTIFICATE = "apiserver.crt"
ETCD = "etcd"

# Static pods in the order in which they change, and the path of their settings in ClusterConfiguration.
COMPONENTS: Mapping[str, tuple[str, ...]] = {
    ETCD: ("etcd", "local"),
    API_SERVER: ("apiServer",),
    "kube-controller-manager": ("controllerManager",),
    "kube-scheduler": ("scheduler",),
}
ARGUMENTS = "extraArgs"
EXTERNAL_ETCD, ENDPOINTS = ("etcd", "external"), "endpoints"
VOLUMES = "extraVolumes"
SANS = "certSANs"
ENVIRONMENT = "extraEnvs"
ENV_PREFIX = "env "
IMAGE_REPOSITORY = "imageRepository"
PROXY_DISABLED = ("proxy", "disabled")
# ClusterConfiguration fields that change no host. Later joins, renewals and upgrades read them.
_STORED_ONLY = (("dns", "disabled"), PROXY_DISABLED, ("certificateValidityPeriod",), ("encryptionAlgorithm",))
#: Fields that keep their stored value while the inventory omits them, because an adopted cluster may depend on it.
KEPT_IF_OMITTED = (*_STORED_ONLY, *((*path, ENVIRONMENT) for path in COMPONENTS.values()))

# kubeadm's ConfigMaps in kube-system, and the key of the configuration in each.
KUBEADM_MAP, KUBELET_MAP, PROXY_MAP = "kubeadm-config", "kubelet-config", "kube-proxy"
CONFIG_MAP_KEYS = {KUBEADM_MAP: "ClusterConfiguration", KUBELET_MAP: "kubelet", PROXY_MAP: "config.conf"}

# Kubelet flags that are set when a node joins and never change.
JOIN_FLAGS = (
    "node-ip",
    "hostname-override",
    "register-with-taints",
    "container-runtime-endpoint",
    "pod-infra-container-image",
)
_FLAGS_VARIABLE = "KUBELET_KUBEADM_ARGS"

# Flags at their default value. A manifest that omits one of them has not drifted.
_DEFAULT_FLAGS = ("--node-cidr-mask-size=24", "--node-cidr-mask-size-ipv4=24", "--node-cidr-mask-size-ipv6=64")
# List flags whose order does not matter.
_UNORDERED_FLAGS = ("feature-gates", "admission-plugins", "runtime-config", "cipher-suites", "--controllers")

# Settings that kubeadm always overwrites.
_KUBELET_FORCED = {"rotateCertificates": True}
# Pointer fields of the kubelet and kube-proxy, for which 0 or "" does not select the default.
ZERO_IS_SET = """
conntrack.maxPerCore conntrack.min eventRecordQPS healthzPort imageGCHighThresholdPercent imageGCLowThresholdPercent
iptables.masqueradeBit iptablesDropBit iptablesMasqueradeBit kubeAPIQPS nftables.masqueradeBit nodeStatusMaxImages
oomScoreAdj podPidsLimit registryPullQPS resolvConf
"""
# Settings that kubeadm chooses on each host.
HOST_SPECIFIC = ("resolvConf", "containerRuntimeEndpoint", "bindAddress")

_MOUNT = re.compile(r"mount (.+) at (.+?)( read-only)?")


class Mount(NamedTuple):
    """A volume mount of a static pod. `host_path` is "" for other kinds of volumes."""

    host_path: str
    path: str
    read_only: bool


@dataclass(frozen=True)
class Configuration:
    """A desired or stored kubeadm configuration. `proxy` is empty without kube-proxy.

    - `kubelet_args`: one host's kubelet flags (``{name, value}``), which the cluster does not store
    - `kubelet_patch`: one host's settings that override `kubelet`, which the cluster does not store either
    - `servers`: the API server URLs in the cluster-info and kube-proxy kubeconfigs
    - `addons`: the names of the installed add-ons
    """

    cluster: Json = field(default_factory=dict)
    kubelet: Json = field(default_factory=dict)
    proxy: Json = field(default_factory=dict)
    kubelet_args: Sequence[Mapping[str, object]] = ()
    servers: Mapping[str, str] = field(default_factory=dict)
    addons: Sequence[str] = ()
    kubelet_patch: Mapping[str, object] = field(default_factory=dict)


@dataclass(frozen=True)
class Running:
    """The running configuration of one host.

    - `components`: the settings of each static pod (see `pod_settings`)
    - `sans`: the SANs of the API server certificate
    - `servers`: the API server URL in each kubeconfig
    - `applied`: the settings that this collection wrote into each manifest
    - `patched`: the settings that come from kubeadm patches
    - `unverified`: the components and files whose change was interrupted
    - `shutdown_limit`: the systemd-logind drop-in that overrides the kubelet's InhibitDelayMaxSec, and its value
    - `missing_files`: configuration files that a component's flags refer to, but that do not exist
    - `kubelet_patch`: the node's own kubelet settings, which kubeadm applies in an upgrade
    - `repositories`: the image repository of each static pod
    - `applied_repositories`: those to which this collection has moved a static pod
    """

    components: Mapping[str, Sequence[str]] = field(default_factory=dict)
    sans: Sequence[str] = ()
    kubelet: Json = field(default_factory=dict)
    kubelet_flags: Sequence[str] = ()
    servers: Mapping[str, str] = field(default_factory=dict)
    applied: Mapping[str, Sequence[str]] = field(default_factory=dict)
    patched: Mapping[str, Sequence[str]] = field(default_factory=dict)
    unverified: Sequence[str] = ()
    shutdown_limit: Mapping[str, int] = field(default_factory=dict)
    missing_files: Sequence[str] = ()
    kubelet_patch: Json = field(default_factory=dict)
    repositories: Mapping[str, str] = field(default_factory=dict)
    applied_repositories: Sequence[str] = ()


def desired_configuration(documents: Sequence[Document]) -> Configuration:
    """The desired configuration: the documents plus the defaults that kubeadm adds."""
    cluster, kubelet, proxy = (find(documents, f"{kind}Configuration") for kind in ("Cluster", "Kubelet", "KubeProxy"))
    network = (cluster or {}).get("networking") or {}
    return Configuration(
        cluster or {},
        merge(merge(defaults.kubelet_defaults(network), kubelet), _KUBELET_FORCED) if kubelet else {},
        merge(defaults.proxy_defaults(network), proxy) if proxy else {},
    )


def node_kubelet(desired: Configuration) -> Json:
    """The KubeletConfiguration of one host; empty if there is no desired document."""
    return dict(merge(desired.kubelet, desired.kubelet_patch)) if desired.kubelet else {}


def host_changes(running: Running, stored: Configuration, desired: Configuration) -> dict[str, list[str]]:
    """The settings to add (`+ x`) and to remove (`- x`), for each part of a host that must change."""
    changes: dict[str, list[str]] = {}
    cluster = _with_kept_fields(stored.cluster, desired.cluster)
    for name in COMPONENTS:
        if name in running.components:
            previous, target = (component_settings(one.cluster, name) for one in (stored, desired))
            previous = list(dict.fromkeys([*previous, *running.applied.get(name, ())]))
            kept = set(component_settings(cluster, name)).difference(target)
            previous = [one for one in previous if one not in kept]
            if name == ETCD:
                previous, target = _etcd_settings(previous, target, running.components[name])
            changes[name] = _differences(running.components[name], previous, target)
            changes[name] += _repository_differences(running, name, stored.cluster, desired.cluster)
    if API_SERVER in running.components:
        previous, target = certificate_names(stored.cluster), certificate_names(desired.cluster)
        changes[CERTIFICATE] = _differences(running.sans, previous, target)
    if running.kubelet:
        changes[KUBELET] = _field_differences(running.kubelet, node_kubelet(desired))
        if not changes[KUBELET] and running.kubelet_patch != desired.kubelet_patch:
            changes[KUBELET] = [f"+ kubeadm patch: {json.dumps(desired.kubelet_patch)}"]
        current_flags, target_flags = (
            changeable_flags(running.kubelet_flags),
            changeable_flags(flag_lines(desired.kubelet_args)),
        )
        changes[KUBELET_FLAGS] = _differences(current_flags, current_flags, target_flags)
    if API_SERVER not in running.components:  # control planes switch endpoints later, once all have the new SAN
        changes.update(kubeconfigs.differences(running.servers, desired.cluster))
    return {name: lines for name, lines in changes.items() if lines}


def _repository_differences(running: Running, name: str, stored: Json, desired: Json) -> list[str]:
    """Diff lines for a static pod's image repository. One that comes from a patch or a manual edit is not drift."""
    current, target = running.repositories.get(name), desired.get(IMAGE_REPOSITORY)
    is_managed = current in (stored.get(IMAGE_REPOSITORY), *running.applied_repositories)
    if not (current and target and is_managed) or value_at(stored, (*COMPONENTS[name], IMAGE_REPOSITORY)):
        return []
    return [] if current == target else [f"- {IMAGE_REPOSITORY}={current}", f"+ {IMAGE_REPOSITORY}={target}"]


def moves_images(stored: Mapping[str, object], desired: Mapping[str, object]) -> bool:
    """Whether two ClusterConfigurations name different image repositories."""
    old, new = stored.get(IMAGE_REPOSITORY), desired.get(IMAGE_REPOSITORY)
    return bool(old and new) and old != new


def starts_verifying_kubelets(running: Running, desired: Configuration) -> bool:
    """Whether this API server is about to require kubelet serving certificates signed by the cluster CA."""
    flag = f"--kubelet-certificate-authority={CA_CERTIFICATE}"
    is_new = API_SERVER in running.components and flag not in running.components[API_SERVER]
    is_desired = flag in component_settings(desired.cluster, API_SERVER)
    return is_new and is_desired and desired.kubelet.get("serverTLSBootstrap") is True


def _etcd_settings(previous: list[str], target: list[str], running: Sequence[str]) -> tuple[list[str], list[str]]:
    """Adjust an etcd member's previous and target settings: add the mount that stops etcd from starting without data.

    --initial-cluster-state is ignored. It only matters at the first start, so it never justifies a restart.
    """
    previous, target = (
        [one for one in settings if not one.startswith(data_guard.STATE)] for settings in (previous, target)
    )
    return previous, target if data_guard.is_protected(running) else [*target, data_guard.MOUNT]


def stored_changes(stored: Configuration, desired: Configuration) -> dict[str, list[str]]:
    """The settings to add and to remove in each ConfigMap; empty if the stored configuration is unknown."""
    if not (stored.cluster and stored.kubelet):
        return {}
    previous, target = map(_cluster_lines, (stored.cluster, _with_kept_fields(stored.cluster, desired.cluster)))
    changes = {
        KUBEADM_MAP: _differences(previous, previous, target),
        KUBELET_MAP: _field_differences(stored.kubelet, desired.kubelet),
    }
    if moves_images(stored.cluster, desired.cluster):
        changes[KUBEADM_MAP].append(f"+ {IMAGE_REPOSITORY}={desired.cluster[IMAGE_REPOSITORY]}")
    if _manages_proxy(stored, desired):
        changes[PROXY_MAP] = _field_differences(stored.proxy, desired.proxy)
    servers = {KUBEADM_MAP: kubeconfigs.url(stored.cluster), **stored.servers}
    for name, lines in kubeconfigs.differences(servers, desired.cluster).items():
        changes.setdefault(name, []).extend(lines)
    return {name: lines for name, lines in changes.items() if lines}


def to_store(stored: Configuration, desired: Configuration) -> Configuration:
    """The stored configuration with the desired values of all changeable settings."""
    cluster, target = copy.deepcopy(stored.cluster), _with_kept_fields(stored.cluster, desired.cluster)
    for path, setting in _changeable_fields():
        value = value_at(target, (*path, setting))
        if value:
            cluster = with_value(cluster, path, {})  # a manual edit may have left something else there
            value_at(cluster, path)[setting] = copy.deepcopy(value)
        elif isinstance(section := value_at(cluster, path), dict):
            section.pop(setting, None)
    if moves_images(stored.cluster, desired.cluster):
        cluster[IMAGE_REPOSITORY] = desired.cluster[IMAGE_REPOSITORY]
    if kubeconfigs.url(desired.cluster):
        cluster[kubeconfigs.ENDPOINT] = desired.cluster[kubeconfigs.ENDPOINT]
    return replace(desired, cluster=cluster, proxy=desired.proxy if _manages_proxy(stored, desired) else stored.proxy)


def _manages_proxy(stored: Configuration, desired: Configuration) -> bool:
    return bool(stored.proxy) and not value_at(desired.cluster, PROXY_DISABLED)


def _with_kept_fields(stored: Json, desired: Json) -> Json:
    """The desired ClusterConfiguration, with the stored value of each omitted field in KEPT_IF_OMITTED."""
    for path in KEPT_IF_OMITTED:
        if value_at(desired, path) in (None, "") and (value := value_at(stored, path)):
            desired = with_value(desired, path, value)
    return desired


def component_settings(cluster: Mapping[str, object], name: str) -> list[str]:
    """The settings of one component in ClusterConfiguration, in the form of `pod_settings`."""
    path = COMPONENTS[name]
    volumes = (
        mount(one.get("hostPath"), one.get("mountPath"), one.get("readOnly"))
        for one in mappings_at(cluster, (*path, VOLUMES))
    )
    servers = [str(url) for url in _list_at(cluster, (*EXTERNAL_ETCD, ENDPOINTS))] if name == API_SERVER else []
    flags = list(flag_lines(mappings_at(cluster, (*path, ARGUMENTS))))
    etcd_flag = [f"--etcd-servers={','.join(servers)}"] if servers and not flag_value(flags, "etcd-servers") else []
    # Of several variables with one name, kubeadm keeps the last.
    variables = {one.get("name"): env_setting(one) for one in mappings_at(cluster, (*path, ENVIRONMENT))}
    return [*flags, *volumes, *etcd_flag, *variables.values()]


def env_setting(variable: Mapping[str, object]) -> str:
    """Format an environment variable as a setting. It shows only a digest, because a proxy URL may have a password."""
    fields = {
        path: float(quantities.value(value) or 0) if path.endswith(".divisor") else value
        for path, value in leaves(variable)
        if value and not path.endswith(".apiVersion")  # the kubelet adds it
    }
    text = json.dumps({path: value for path, value in fields.items() if value}, sort_keys=True)
    return f"{ENV_PREFIX}{variable.get('name')}=<{hashlib.sha256(text.encode()).hexdigest()[:8]}>"


def certificate_names(cluster: Mapping[str, object]) -> list[str]:
    """The SANs of the API server certificate, without those that kubeadm adds."""
    return [canonical(str(name)) for name in _list_at(cluster, (*COMPONENTS[API_SERVER], SANS))]


def pod_settings(pod: Pod) -> list[str]:
    """The flags, mounts and environment of a static pod's first container, one string each."""
    spec = pod.get("spec") or {}
    container = (spec.get("containers") or [{}])[0]
    paths = {one.get("name"): (one.get("hostPath") or {}).get("path") for one in spec.get("volumes") or []}
    mounts = (
        mount(paths.get(one.get("name")), one.get("mountPath"), one.get("readOnly"))
        for one in container.get("volumeMounts") or []
    )
    flags: list[str] = []
    for word in map(str, [*(container.get("command") or [])[1:], *(container.get("args") or [])]):
        if flags and "=" not in flags[-1] and not word.startswith("-"):  # --name value
            flags[-1] += f"={word}"
        else:
            flags.append(word)
    return [*flags, *mounts, *map(env_setting, container.get("env") or [])]


def flag_name(setting: str) -> str:
    """The name of a flag without its dashes, "" for other settings."""
    return setting.partition("=")[0].lstrip("-") if setting.startswith("-") else ""


def flag_value(settings: Iterable[str], name: str) -> str:
    """The value of the last flag of this name, "" if there is none. A flag without a value is true."""
    values = [one.partition("=")[2] if "=" in one else "true" for one in settings if flag_name(one) == name]
    return values[-1] if values else ""


def mount(host_path: object, mount_path: object, read_only: object) -> str:
    """Format a mount as a setting."""
    source, target = (posixpath.normpath(str(one)) if one else "a volume" for one in (host_path, mount_path))
    return f"mount {source} at {target}{' read-only' if read_only else ''}"


def parse_mount(setting: str) -> Mount | None:
    """Parse the result of `mount`; None for other settings."""
    match = _MOUNT.fullmatch(setting)
    return Mount(match[1] if match[1].startswith("/") else "", match[2], bool(match[3])) if match else None


def kubelet_flags(text: str) -> list[str]:
    """The flags in the text of kubeadm-flags.env."""
    variable, _equals, value = text.strip().partition("=")
    return value.strip('"').split() if variable == _FLAGS_VARIABLE else []


def flags_text(text: str, kubelet_args: Sequence[Mapping[str, object]]) -> str:
    """The new content of kubeadm-flags.env: the JOIN_FLAGS are preserved, and all others replaced."""
    current = kubelet_flags(text)
    join_flags = [one for one in current if one not in changeable_flags(current)]
    flags = [*join_flags, *changeable_flags(flag_lines(kubelet_args))]
    return f'{_FLAGS_VARIABLE}="{" ".join(flags)}"\n'


def flag_lines(arguments: Iterable[Mapping[str, object]]) -> Iterator[str]:
    return (f"--{one.get('name')}={one.get('value', '')}" for one in arguments)


def changeable_flags(flags: Iterable[str]) -> list[str]:
    return [one for one in flags if one.partition("=")[0].lstrip("-") not in JOIN_FLAGS]


def _changeable_fields() -> Iterator[tuple[tuple[str, ...], str]]:
    """The path and name of each ClusterConfiguration field that can change in a running cluster."""
    for path in COMPONENTS.values():
        yield path, ARGUMENTS
        yield path, VOLUMES
    yield COMPONENTS[API_SERVER], SANS
    yield EXTERNAL_ETCD, ENDPOINTS
    yield from ((path[:-1], path[-1]) for path in KEPT_IF_OMITTED)


def _cluster_lines(cluster: Mapping[str, object]) -> list[str]:
    lines = [f"{name} {one}" for name in COMPONENTS for one in component_settings(cluster, name)]
    lines += [f"{'.'.join(path)}={value}" for path in _STORED_ONLY if (value := value_at(cluster, path))]
    return [*lines, *(f"{CERTIFICATE} {name}" for name in certificate_names(cluster))]


def _differences(settings: Iterable[str], previous: Sequence[str], target: Sequence[str]) -> list[str]:
    """Diff lines: remove `previous` settings that are present but not in `target`, and add missing `target` ones."""
    present, desired = ({normalized(one): one for one in group} for group in (settings, target))
    present_names = {one.partition("=")[0] for one in present.values()}
    removed = [f"- {one}" for one in previous if normalized(one) in present and normalized(one) not in desired]
    added = [one for key, one in desired.items() if key not in present]
    return [
        *removed,
        *(f"+ {one}" for one in added if one.partition("=")[0] in present_names or not one.endswith(_DEFAULT_FLAGS)),
    ]


@cache
def normalized(setting: str) -> str:
    """Normalize a setting, so that `2h` equals `2h0m0s` and the order of a list flag does not matter."""
    name, equals, value = setting.partition("=")
    if flag_name(setting):
        name, equals, value = f"--{flag_name(setting)}", "=", value if equals else "true"
    duration = seconds(value)
    if duration is not None:
        value = f"{duration} s"
    elif name.endswith(_UNORDERED_FLAGS):
        value = ",".join(sorted(value.split(",")))
    return f"{name}{equals}{value}"


def _field_differences(current: Mapping[str, object], desired: Mapping[str, object]) -> list[str]:
    """Diff lines for a kubelet or kube-proxy configuration; empty if there is no desired document."""
    if not desired:
        return []
    actual, target = dict(leaves(current)), dict(leaves(desired))
    removed = [
        f"- {path}: {json.dumps(value)}"
        for path, value in actual.items()
        if not (path in target or path in HOST_SPECIFIC or is_unset(value))
    ]
    changed = {path: value for path, value in target.items() if not _has_value(actual, path, value)}
    return [*removed, *(f"+ {path}: {json.dumps(value)}" for path, value in changed.items())]


def _has_value(actual: Mapping[str, object], path: str, value: object) -> bool:
    # An entry of a map, such as a feature gate that is false, differs from no entry.
    if value is not None and (path in ZERO_IS_SET.split() or path.startswith("featureGates.")):
        return actual.get(path) == value
    return equivalent(defaults.value_of(actual, path), value)


def is_unset(value: object) -> bool:
    """Whether this is a zero value, which kubeadm writes for unset fields. False counts as set."""
    return value in (None, "", "0", "0s", []) or (value == 0 and value is not False)


def leaves(data: Mapping[str, object], prefix: str = "") -> Iterator[tuple[str, object]]:
    """The dotted path and the value of each setting. A list counts as one value."""
    for key, value in data.items():
        if isinstance(value, Mapping):
            yield from leaves(value, f"{prefix}{key}.")
        elif prefix or key not in ("apiVersion", "kind"):
            yield f"{prefix}{key}", value


def equivalent(actual: object, desired: object) -> bool:
    """Whether two values are equivalent: kubeadm omits empty values and writes `5m` as `5m0s`."""
    return (
        actual == desired
        or not (actual or desired)
        or (seconds(desired) is not None and seconds(actual) == seconds(desired))
    )


def mappings_at(data: object, path: Sequence[str]) -> list[Mapping[str, object]]:
    return [one for one in _list_at(data, path) if isinstance(one, Mapping)]


def _list_at(data: object, path: Sequence[str]) -> list[object]:
    value = value_at(data, path)
    return value if isinstance(value, list) else []


def value_at(data: object, path: Sequence[str]) -> Any:
    """The value at a path of keys, None if there is none."""
    for key in path:
        data = data.get(key) if isinstance(data, Mapping) else None
    return data


def with_value(data: object, path: Sequence[str], value: object) -> Any:
    """A copy of `data` into which the value is merged at a path of keys."""
    for key in reversed(path):
        value = {key: value}
    return merge(data, value)


def with_etcd_tag(config: Configuration, tag: str) -> Configuration:
    return replace(config, cluster=merge(config.cluster, {"etcd": {"local": {"imageTag": tag}}}))
