# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings in the documents of kubeadm, the kubelet and kube-proxy exist, and do not contradict the variables."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ..inventory.accepted import KINDS, Table, is_kind
from ..inventory.model import Inventory
from ..inventory.spelling import closest
from ..inventory.values import Misread, show, type_name
from ..inventory.variables import default_of
from ..kubeadm import drift
from ..kubeadm.documents import DUAL_STACK_MASKS, LEADER_ELECTION_FLAGS, extra_args
from ..plan import documents
from .common import Rule, about, flags, nested
from .findings import Finding
from .releases import accepted_by
from .space import NODE_MASKS

_CONFIGURATION = "kube_cluster_configuration"
_DOCUMENTS = {
    _CONFIGURATION: "ClusterConfiguration",
    "kube_kubelet_config": "KubeletConfiguration",
    "kube_proxy_config": "KubeProxyConfiguration",
    "kube_timeouts": "Timeouts",
}
"""Each variable with the type that it is merged into."""

# Settings of ClusterConfiguration that other parts of the cluster follow, and what to do instead.
_OWN_PLACE = {
    "kubernetesVersion": "set kube_version",
    "clusterName": "set kube_cluster_name",
    "controlPlaneEndpoint": "set kube_api_endpoint",
    "networking.podSubnet": "set kube_pod_subnet",
    "networking.serviceSubnet": "set kube_service_subnet",
    "networking.dnsDomain": "set kube_dns_domain",
    "etcd.external": "put etcd's hosts into the group etcd",
}
# The variable for the flags of each section of ClusterConfiguration.
_FLAGS = {
    "apiServer": "kube_apiserver_extra_args",
    "controllerManager": "kube_controller_manager_extra_args",
    "scheduler": "kube_scheduler_extra_args",
}
# Directories that backups, joins and resets rely on.
_FIXED = {"certificatesDir": "/etc/kubernetes/pki", "etcd.local.dataDir": "/var/lib/etcd"}
# Fields of older formats, and what has taken their place.
_MOVED = {
    "timeoutForControlPlane": "set controlPlaneComponentHealthCheck in kube_timeouts",
    "timeouts": "set kube_timeouts",
}
# Variables and fields whose mistakes have a code of their own.
_CODES = {
    "kube_timeouts": "0828",
    "encryptionAlgorithm": "0709",
    "certificateValidityPeriod": "0710",
    "caCertificateValidityPeriod": "0710",
}


class Problem(NamedTuple):
    """What is wrong in a document, with the path to it."""

    code: str
    path: str
    wrong: str
    fix: str


def own_places(inventory: Inventory) -> Iterator[Finding]:
    """ClusterConfiguration does not contradict the variables."""
    for path, wrong, fix in _contradictions(inventory, inventory.mapping(_CONFIGURATION)):
        yield about(inventory, "0831", _CONFIGURATION, wrong, fix, seen=path)


def _contradictions(inventory: Inventory, configuration: Mapping[str, object]) -> Iterator[tuple[str, str, str]]:
    for path, instead in _OWN_PLACE.items():
        if nested(configuration, *path.split(".")) is not None:
            yield path, "has a place of its own, which other parts of the cluster follow", f"remove it and {instead}"
    for path, directory in _FIXED.items():
        if nested(configuration, *path.split(".")) not in (None, directory):
            wrong = f"is not {directory}, where backups, joins and resets look"
            yield path, wrong, "remove it; a disk can be mounted there"
    if inventory.etcd_hosts and nested(configuration, "etcd", "local") is not None:
        wrong = "is for etcd on control planes, and this cluster has hosts for etcd"
        yield "etcd.local", wrong, "remove it and set kube_etcd_config"


def variable_flags(inventory: Inventory) -> dict[str, dict[tuple[str, str], str]]:
    """For each section of ClusterConfiguration: name and value of the flags that variables give it -> the variable."""
    networks = inventory.pod_networks()
    given = {**documents.settings(inventory), "pod_subnet": ",".join(map(str, networks))}
    sources = dict.fromkeys(LEADER_ELECTION_FLAGS.values(), "kube_leader_election")
    for network in networks:
        sources[DUAL_STACK_MASKS[network.version]] = sources["node-cidr-mask-size"] = NODE_MASKS[network.version]
    return {
        section: {flag: sources.get(flag[0], _FLAGS[section]) for flag in flags(args)}
        for section, args in extra_args(given).items()
    }


def replaced_flags(inventory: Inventory) -> Iterator[Finding]:
    """extraArgs in ClusterConfiguration replace the flags of the variables, so they repeat each that matters."""
    for section, own in variable_flags(inventory).items():
        listed = nested(inventory.mapping(_CONFIGURATION), section, "extraArgs")
        repeated = {drift.meaning("=".join(flag)) for flag in flags(listed)}
        lost = {
            variable: None
            for flag, variable in own.items()
            if drift.meaning("=".join(flag)) not in repeated and inventory.value(variable) != default_of(variable)
        }
        if lost and isinstance(listed, list):
            wrong = f"would replace the flags of {' and '.join(lost)}"
            code, fix = ("0831", f"put its flags into {_FLAGS[section]}") if listed else ("0852", "drop the empty list")
            yield about(inventory, code, _CONFIGURATION, wrong, fix, seen=f"{section}.extraArgs")


def fields(inventory: Inventory) -> Iterator[Finding]:
    """This release knows all fields, and can read their values."""
    for variable, kind in _DOCUMENTS.items():
        given = inventory.mapping(variable)
        for problem in problems(accepted_by(inventory), kind, "", given) if given else ():
            code = _CODES.get(variable) or _CODES.get(problem.path, problem.code)
            yield about(inventory, code, variable, problem.wrong, problem.fix, seen=problem.path)


def problems(table: Table, kind: str, path: str, value: object) -> Iterator[Problem]:
    """What is wrong in a value and below it, unless another check says so."""
    if not table or path in _OWN_PLACE or isinstance(value, Misread) or (value is None and kind != "duration"):
        return  # Go reads null as the default, but not as a duration
    if kind in table and isinstance(value, Mapping):
        for key, item in value.items():
            yield from _field_problems(table, kind, path, str(key), item)
    elif kind.startswith("{}") and isinstance(value, Mapping):
        for key, item in value.items():
            yield from problems(table, kind[2:], f"{path}.{key}", item)
    elif kind.startswith("[]") and isinstance(value, list):
        for number, item in enumerate(value):
            yield from problems(table, kind[2:], f"{path}[{number}]", item)
    elif kind.startswith("="):
        choices = kind[1:].split("|")
        if value not in ("", *choices):
            fix = f"write {closest(str(value), choices, likeness=0.6) or 'one of them'}"
            one_of = "one of " if len(choices) > 1 else ""
            yield Problem("0841", path, f"{show(value)} is not {one_of}{', '.join(choices)}", fix)
    elif kind.split("|")[0] not in KINDS or not is_kind(kind, value):
        name, fix = _wanted(table, kind, value)
        seen = "null" if value is None else f"the {type_name(value)} {show(value)}"
        yield Problem("0840", path, f"must be {name}, not {seen}", fix)


def _field_problems(table: Table, kind: str, path: str, key: str, value: object) -> Iterator[Problem]:
    known = table[kind]
    right = key if key in known else _meant(key, known)
    place = f"{path}.{right or key}".lstrip(".")
    if right != key:
        fix = _OWN_PLACE.get(place, f"write {right}") if right else _advice(table, key)
        yield Problem("0839", f"{path}.{key}".lstrip("."), f"is not a field of {path or kind}", fix)
    if right:
        yield from problems(table, known[right], place, value)


def _meant(key: str, known: Iterable[str]) -> str:
    """The field with this name in another spelling, such as max_pods, or the most similar one."""
    plain = re.sub("[_-]", "", key).lower()
    return next((name for name in known if name.lower() == plain), "") or closest(key, known)


def _advice(table: Table, key: str) -> str:
    """What to do with a field that is not where it was written."""
    paths = {variable: _path_to(table, kind, key) for variable, kind in _DOCUMENTS.items()}
    homes = [(path.count("."), variable, path) for variable, path in paths.items() if path]
    if key in _MOVED or not homes:
        return _MOVED.get(key, "remove it")
    _depth, variable, path = min(homes)
    return _OWN_PLACE.get(path, f"set {path} in {variable}")


def _path_to(table: Table, kind: str, name: str) -> str:
    """The path from a type down to a field of this name, "" if there is none."""
    known = table.get(kind, {})
    if name in known:
        return name
    below = ((field, _path_to(table, inner, name)) for field, inner in known.items())
    return next((f"{field}.{path}" for field, path in below if path), "")


def _wanted(table: Table, kind: str, value: object) -> tuple[str, str]:
    """What a value of this kind is called, and how to write it."""
    wanted = KINDS.get(kind.split("|")[0])
    if wanted:
        fits = isinstance(value, (str, int, float)) and re.fullmatch(wanted.form, str(value))
        if fits and isinstance(value, str) != (str in wanted.types):
            return wanted.name, f"write it {'in' if str in wanted.types else 'without'} quotes"
        return wanted.name, f"write it like {wanted.example}"
    inner = f"{{{', '.join(table.get(kind.lstrip('[]{}'), ['key: value']))}}}"
    if not kind.startswith("[]"):
        return "a dict", f"write {inner}"
    return "a list", f"write [{value}]" if isinstance(value, str) else f"write a list of {inner}"


RULES = (
    Rule("0831", own_places),
    Rule("0831", replaced_flags),
    Rule("0839", fields),
)
