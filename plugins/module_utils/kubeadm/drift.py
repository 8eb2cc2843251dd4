# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which settings of a living cluster differ from the wanted ones, and what has to change on each host; pure.

Three configurations are compared:

- the wanted one, from the inventory
- the stored one, in the cluster's ConfigMaps, which joins and upgrades read
- the running one of each host: manifests of static pods, a certificate, the kubelet's files

A host changes if its running configuration differs, so an interrupted change can be continued. The stored configuration
is updated last. Until then it shows, with each host's journal, which arguments and names were set earlier and have to
be removed. For kubelet and kube-proxy this is not needed: every setting that is neither wanted nor a default of kubeadm
was set earlier.
"""

from __future__ import annotations

import copy
import json
import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ..core.addresses import canonical
from ..core.module import Json
from ..core.paths import API_SERVER
from ..etcd import lost_data
from . import defaults, kubeconfigs
from .documents import find, merge, seconds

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
# The path of the external etcd's URLs.
EXTERNAL_ETCD, ENDPOINTS = ("etcd", "external"), "endpoints"
VOLUMES = "extraVolumes"
SANS = "certSANs"

# kubeadm's ConfigMaps in kube-system, and the key of the configuration in each.
KUBEADM_MAP, KUBELET_MAP, PROXY_MAP = "kubeadm-config", "kubelet-config", "kube-proxy"
KEPT = {KUBEADM_MAP: "ClusterConfiguration", KUBELET_MAP: "kubelet", PROXY_MAP: "config.conf"}

# Flags of the kubelet that are set when a node joins and never change.
JOIN_FLAGS = (
    "node-ip",
    "hostname-override",
    "register-with-taints",
    "container-runtime-endpoint",
    "pod-infra-container-image",
)
_FLAGS_VARIABLE = "KUBELET_KUBEADM_ARGS"

# Arguments that this collection always writes, with the value that a component has without them.
_DEFAULTS = ("--node-cidr-mask-size=24", "--node-cidr-mask-size-ipv4=24", "--node-cidr-mask-size-ipv6=64")
# Arguments with a list whose order does not matter.
_UNORDERED = ("feature-gates", "admission-plugins", "runtime-config", "cipher-suites", "--controllers")

# Settings that kubeadm always overwrites.
_KUBELET_FORCED = {"rotateCertificates": True}
# Settings that kubeadm chooses on each host.
HOSTS_OWN = ("resolvConf", "containerRuntimeEndpoint", "bindAddress")

_MOUNT = re.compile(r"mount (.+) at (.+?)( read-only)?")


class Mount(NamedTuple):
    """A volume mount of a static pod. `host_path` is "" for other kinds of volumes."""

    host_path: str
    path: str
    read_only: bool


@dataclass(frozen=True)
class Configuration:
    """kubeadm's documents, wanted or stored. `proxy` is empty without kube-proxy.

    `kubelet_args` are the flags of one host's kubelet (``{name, value}``). They are not stored in the cluster.
    `servers` are the API servers that the stored kubeconfigs name: that for joins, and kube-proxy's. `addons` are the
    names of the add-ons that the cluster has.
    """

    cluster: Json = field(default_factory=dict)
    kubelet: Json = field(default_factory=dict)
    proxy: Json = field(default_factory=dict)
    kubelet_args: Sequence[Json] = ()
    servers: Mapping[str, str] = field(default_factory=dict)
    addons: Sequence[str] = ()


@dataclass(frozen=True)
class Running:
    """What a host runs with.

    `components`: the settings of each static pod (see `pod_settings`). `sans`: names in the API server's certificate.
    `servers`: the API servers that its kubeconfigs name. `applied`: the settings that this collection wrote into each
    manifest. `patched`: those that come from kubeadm's patches. `unverified`: parts whose change was interrupted.
    `shutdown_limit`: the file of systemd-logind that overrides the kubelet's InhibitDelayMaxSec, with its seconds.
    """

    components: Mapping[str, Sequence[str]] = field(default_factory=dict)
    sans: Sequence[str] = ()
    kubelet: Mapping[str, Any] = field(default_factory=dict)
    kubelet_flags: Sequence[str] = ()
    servers: Mapping[str, str] = field(default_factory=dict)
    applied: Mapping[str, Sequence[str]] = field(default_factory=dict)
    patched: Mapping[str, Sequence[str]] = field(default_factory=dict)
    unverified: Sequence[str] = ()
    shutdown_limit: Mapping[str, int] = field(default_factory=dict)


def of_documents(documents: Sequence[Json]) -> Configuration:
    """The wanted configuration: kubeadm's documents, with the defaults that kubeadm adds."""
    cluster, kubelet, proxy = (find(documents, f"{kind}Configuration") for kind in ("Cluster", "Kubelet", "KubeProxy"))
    network = (cluster or {}).get("networking") or {}
    return Configuration(
        cluster or {},
        merge(merge(defaults.kubelet(network), kubelet), _KUBELET_FORCED) if kubelet else {},
        merge(defaults.proxy(network), proxy) if proxy else {},
    )


def host_changes(running: Running, kept: Configuration, wanted: Configuration) -> dict[str, list[str]]:
    """For each part of a host that has to change, the settings to add (`+ x`) and to remove (`- x`)."""
    found: dict[str, list[str]] = {}
    for name in COMPONENTS:
        if name in running.components:
            before, after = (component_settings(one.cluster, name) for one in (kept, wanted))
            before = list(dict.fromkeys([*before, *running.applied.get(name, ())]))
            if name == ETCD:
                before, after = _of_member(before, after, running.components[name])
            found[name] = _differences(running.components[name], before, after)
    if API_SERVER in running.components:
        found[CERTIFICATE] = _differences(
            running.sans, certificate_names(kept.cluster), certificate_names(wanted.cluster)
        )
    if running.kubelet:
        found[KUBELET] = _deviations(running.kubelet, wanted.kubelet)
        there, asked = changeable_flags(running.kubelet_flags), changeable_flags(flag_lines(wanted.kubelet_args))
        found[KUBELET_FLAGS] = _differences(there, there, asked)
    if API_SERVER not in running.components:  # control planes follow when all of them have the endpoint's certificate
        found.update(kubeconfigs.differences(running.servers, wanted.cluster))
    return {name: lines for name, lines in found.items() if lines}


def _of_member(before: list[str], after: list[str], running: Sequence[str]) -> tuple[list[str], list[str]]:
    """The settings of an etcd member, with the mount that keeps it from starting without its data, if that is missing.

    The flag initial-cluster-state is left out: it matters only at the first start, and no member restarts for it.
    """
    before, after = ([one for one in each if not one.startswith(lost_data.STATE)] for each in (before, after))
    return before, after if lost_data.is_protected(running) else [*after, lost_data.MOUNT]


def kept_changes(kept: Configuration, wanted: Configuration) -> dict[str, list[str]]:
    """The same for the stored configuration, by ConfigMap; nothing if that is not known."""
    if not (kept.cluster and kept.kubelet):
        return {}
    before, after = _kept_lines(kept.cluster), _kept_lines(wanted.cluster)
    found = {KUBEADM_MAP: _differences(before, before, after), KUBELET_MAP: _deviations(kept.kubelet, wanted.kubelet)}
    if kept.proxy:
        found[PROXY_MAP] = _deviations(kept.proxy, wanted.proxy)
    servers = {KUBEADM_MAP: kubeconfigs.url(kept.cluster), **kept.servers}
    for name, lines in kubeconfigs.differences(servers, wanted.cluster).items():
        found.setdefault(name, []).extend(lines)
    return {name: lines for name, lines in found.items() if lines}


def to_store(kept: Configuration, wanted: Configuration) -> Configuration:
    """The configuration to store: the stored one, with the wanted values of settings that can change."""
    cluster = copy.deepcopy(kept.cluster)
    for path, setting in _changeable():
        value = at(wanted.cluster, (*path, setting))
        if value:
            holder = cluster
            for key in path:
                holder = holder.setdefault(key, {})
            holder[setting] = copy.deepcopy(value)
        else:
            (at(cluster, path) or {}).pop(setting, None)
    if kubeconfigs.url(wanted.cluster):
        cluster[kubeconfigs.ENDPOINT] = wanted.cluster[kubeconfigs.ENDPOINT]
    return replace(wanted, cluster=cluster, proxy=wanted.proxy if kept.proxy else {})


def component_settings(cluster: Json, name: str) -> list[str]:
    """The settings of one component in ClusterConfiguration, in the form of `pod_settings`."""
    path = COMPONENTS[name]
    volumes = (
        mount(one.get("hostPath"), one.get("mountPath"), one.get("readOnly"))
        for one in records(cluster, (*path, VOLUMES))
    )
    servers = [str(url) for url in _list(cluster, (*EXTERNAL_ETCD, ENDPOINTS))] if name == API_SERVER else []
    flags = list(flag_lines(records(cluster, (*path, ARGUMENTS))))
    found = [f"--etcd-servers={','.join(servers)}"] if servers and not flag_value(flags, "etcd-servers") else []
    return [*flags, *volumes, *found]


def certificate_names(cluster: Json) -> list[str]:
    """Names in the API server's certificate, without those that kubeadm adds."""
    return [canonical(str(name)) for name in _list(cluster, (*COMPONENTS[API_SERVER], SANS))]


def pod_settings(pod: Json) -> list[str]:
    """The arguments and the mounts of a static pod's only container."""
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
    return [*flags, *mounts]


def flag_name(setting: str) -> str:
    """The name of a flag without its dashes, "" for other settings."""
    return setting.partition("=")[0].lstrip("-") if setting.startswith("-") else ""


def flag_value(settings: Iterable[str], name: str) -> str:
    """The value of the last flag of this name, "" if there is none. A flag without a value is true."""
    values = [one.partition("=")[2] if "=" in one else "true" for one in settings if flag_name(one) == name]
    return values[-1] if values else ""


def mount(host_path: object, mount_path: object, read_only: object) -> str:
    """A mount as a setting."""
    source, target = (posixpath.normpath(str(one)) if one else "a volume" for one in (host_path, mount_path))
    return f"mount {source} at {target}{' read-only' if read_only else ''}"


def parse_mount(setting: str) -> Mount | None:
    """The reverse of `mount`; None for other settings."""
    found = _MOUNT.fullmatch(setting)
    return Mount(found[1] if found[1].startswith("/") else "", found[2], bool(found[3])) if found else None


def kubelet_flags(text: str) -> list[str]:
    """The flags in the text of kubeadm-flags.env."""
    variable, _equals, value = text.strip().partition("=")
    return value.strip('"').split() if variable == _FLAGS_VARIABLE else []


def flags_text(text: str, kubelet_args: Sequence[Json]) -> str:
    """The new text of that file. Flags from the join stay, all others are replaced by these."""
    there = kubelet_flags(text)
    of_join = [one for one in there if one not in changeable_flags(there)]
    flags = [*of_join, *changeable_flags(flag_lines(kubelet_args))]
    return f'{_FLAGS_VARIABLE}="{" ".join(flags)}"\n'


def flag_lines(arguments: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    return (f"--{one.get('name')}={one.get('value', '')}" for one in arguments)


def changeable_flags(flags: Iterable[str]) -> list[str]:
    return [one for one in flags if one.partition("=")[0].lstrip("-") not in JOIN_FLAGS]


def _changeable() -> Iterator[tuple[tuple[str, ...], str]]:
    """Path and name of each setting of ClusterConfiguration that can change on a living cluster."""
    for path in COMPONENTS.values():
        yield path, ARGUMENTS
        yield path, VOLUMES
    yield COMPONENTS[API_SERVER], SANS
    yield EXTERNAL_ETCD, ENDPOINTS


def _kept_lines(cluster: Json) -> list[str]:
    lines = [f"{name} {one}" for name in COMPONENTS for one in component_settings(cluster, name)]
    return [*lines, *(f"{CERTIFICATE} {name}" for name in certificate_names(cluster))]


def _differences(seen: Iterable[str], before: Sequence[str], after: Sequence[str]) -> list[str]:
    """What has to be added, and what has to be removed: settings that were set earlier and are still there."""
    there, wanted = ({meaning(one): one for one in each} for each in (seen, after))
    names = {one.partition("=")[0] for one in there.values()}
    gone = [f"- {one}" for one in before if meaning(one) in there and meaning(one) not in wanted]
    new = [one for key, one in wanted.items() if key not in there]
    return [*gone, *(f"+ {one}" for one in new if one.partition("=")[0] in names or not one.endswith(_DEFAULTS))]


def meaning(setting: str) -> str:
    """The same text for settings that mean the same: `2h` and `2h0m0s`, or a list in another order."""
    name, equals, value = setting.partition("=")
    if flag_name(setting):
        name, equals, value = f"--{flag_name(setting)}", "=", value if equals else "true"
    time = seconds(value)
    if time is not None:
        value = f"{time} s"
    elif name.endswith(_UNORDERED):
        value = ",".join(sorted(value.split(",")))
    return f"{name}{equals}{value}"


def _deviations(seen: Mapping[str, Any], wanted: Json) -> list[str]:
    """Settings of a component that are no longer wanted, and those with another value than the wanted one.

    Nothing if there is no document about the component.
    """
    if not wanted:
        return []
    have, want = dict(leaves(seen)), dict(leaves(wanted))
    gone = [
        f"- {path}: {json.dumps(value)}"
        for path, value in have.items()
        if not (path in want or path in HOSTS_OWN or undecided(value))
    ]
    changed = {path: value for path, value in want.items() if not same(defaults.value_of(have, path), value)}
    return [*gone, *(f"+ {path}: {json.dumps(value)}" for path, value in changed.items())]


def undecided(value: Any) -> bool:
    """Whether kubeadm writes this value for a setting that nobody has set. False is a value that somebody has set."""
    return value in (None, "", "0", "0s", []) or (value == 0 and value is not False)


def leaves(data: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Path and value of each setting. A list counts as one value."""
    for key, value in data.items():
        if isinstance(value, Mapping):
            yield from leaves(value, f"{prefix}{key}.")
        elif prefix or key not in ("apiVersion", "kind"):
            yield f"{prefix}{key}", value


def same(have: Any, want: Any) -> bool:
    """Whether two values mean the same: kubeadm leaves out empty ones and writes `5m` as `5m0s`."""
    return have == want or not (have or want) or (seconds(want) is not None and seconds(have) == seconds(want))


def records(data: Json, path: Sequence[str]) -> list[Mapping[str, Any]]:
    return [one for one in _list(data, path) if isinstance(one, Mapping)]


def _list(data: Json, path: Sequence[str]) -> list[Any]:
    value = at(data, path)
    return value if isinstance(value, list) else []


def at(data: Any, path: Sequence[str]) -> Any:
    """The value at a path of keys, None if there is none."""
    for key in path:
        data = data.get(key) if isinstance(data, Mapping) else None
    return data
