# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Flags and feature gates that a component would not start with, or that this collection manages."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ..core.paths import COMPONENTS, MANIFESTS
from ..inventory.accepted import KINDS, gone_since
from ..inventory.model import Inventory, parse_address, split_list
from ..inventory.spelling import closest
from ..inventory.values import show
from ..kubeadm.documents import LEADER_ELECTION_FLAGS
from .common import Rule, about, flags, nested
from .findings import Finding
from .releases import accepted_by

API_SERVER, CONTROLLER_MANAGER, SCHEDULER = COMPONENTS
KUBELET = "kubelet"

_CONFIGURATION = "kube_cluster_configuration"
_KUBELET_CONFIG = "kube_kubelet_config"
_PARTS = ("kube", "system")  # the kubelet can reserve resources for each
_FLAG = re.compile(r"[a-z0-9]+([.-][a-z0-9]+)*", re.IGNORECASE)
_VARIABLES = {
    "kube_apiserver_extra_args": API_SERVER,
    "kube_controller_manager_extra_args": CONTROLLER_MANAGER,
    "kube_scheduler_extra_args": SCHEDULER,
    "kube_kubelet_extra_args": KUBELET,
}
# The section of each component in ClusterConfiguration.
_SECTIONS = {API_SERVER: "apiServer", CONTROLLER_MANAGER: "controllerManager", SCHEDULER: "scheduler"}
# Paths that kubeadm mounts into the containers (phases/controlplane/volumes.go), without those of managed flags.
_CERTIFICATES = (
    "/etc/kubernetes/pki",
    "/etc/ssl/certs",
    "/etc/ca-certificates",
    "/usr/share/ca-certificates",
    "/usr/local/share/ca-certificates",
)
_MOUNTED = {
    API_SERVER: _CERTIFICATES,
    CONTROLLER_MANAGER: (*_CERTIFICATES, "/etc/kubernetes/controller-manager.conf"),
    SCHEDULER: ("/etc/kubernetes/scheduler.conf",),
}
_LEADER_ELECTION = dict.fromkeys(LEADER_ELECTION_FLAGS.values(), "kube_leader_election")

_MANAGED: dict[str, dict[str, str]] = {
    API_SERVER: {
        "advertise-address": "kube_node_ip",
        "secure-port": "kube_api_port",
        "service-cluster-ip-range": "kube_service_subnet",
        "etcd-servers": "",
        "etcd-cafile": "",
        "etcd-certfile": "",
        "etcd-keyfile": "",
        "client-ca-file": "",
        "tls-cert-file": "",
        "tls-private-key-file": "",
        "service-account-key-file": "",
        "service-account-signing-key-file": "",
        "kubelet-client-certificate": "",
        "kubelet-client-key": "",
        "proxy-client-cert-file": "",
        "proxy-client-key-file": "",
        "requestheader-client-ca-file": "",
        "enable-bootstrap-token-auth": "",
    },
    CONTROLLER_MANAGER: {
        "allocate-node-cidrs": "",
        "cluster-cidr": "kube_pod_subnet",
        "cluster-name": "kube_cluster_name",
        "service-cluster-ip-range": "kube_service_subnet",
        "node-cidr-mask-size": "kube_node_cidr_mask",
        "node-cidr-mask-size-ipv4": "kube_node_cidr_mask",
        "node-cidr-mask-size-ipv6": "kube_node_cidr_mask_ipv6",
        "kubeconfig": "",
        "authentication-kubeconfig": "",
        "authorization-kubeconfig": "",
        "client-ca-file": "",
        "cluster-signing-cert-file": "",
        "cluster-signing-key-file": "",
        "root-ca-file": "",
        "service-account-private-key-file": "",
        **_LEADER_ELECTION,
    },
    SCHEDULER: {
        "kubeconfig": "",
        "authentication-kubeconfig": "",
        "authorization-kubeconfig": "",
        **_LEADER_ELECTION,
    },
    KUBELET: {
        "node-ip": "kube_node_ip",
        "hostname-override": "kube_node_name",
        "kubeconfig": "",
        "bootstrap-kubeconfig": "",
        "config": "kube_kubelet_config",
        "container-runtime-endpoint": "",
        "cluster-dns": "",
        "cluster-domain": "kube_dns_domain",
        "cgroup-driver": "",
    },
}
"""Flags that kubeadm or this collection sets, each with its variable ("" if it has none)."""


class _Flag(NamedTuple):
    """A flag of the user, without dashes, with its variable and host."""

    component: str
    name: str
    value: str
    variable: str
    host: str = ""


def _of_variables(inventory: Inventory) -> Iterator[_Flag]:
    for variable, component in _VARIABLES.items():
        for host in inventory.holders(variable):
            for record in inventory.records(variable, host):
                yield _Flag(component, str(record.get("name", "")), str(record.get("value", "")), variable, host)


def _given(inventory: Inventory) -> Iterator[_Flag]:
    yield from _of_variables(inventory)
    configuration = inventory.mapping(_CONFIGURATION)
    for component, section in _SECTIONS.items():
        for name, value in flags(nested(configuration, section, "extraArgs")):
            yield _Flag(component, name.replace("_", "-"), value, _CONFIGURATION)  # Kubernetes takes both


def _found(inventory: Inventory, code: str, flag: _Flag, wrong: str, fix: str, seen: str = "") -> Finding:
    seen = seen or f"{flag.component} flag {show(flag.name)}"
    return about(inventory, code, flag.variable, wrong, fix, host=flag.host, seen=seen)


def names(inventory: Inventory) -> Iterator[Finding]:
    """Flags are written without dashes, none is managed by this collection, and this version takes them."""
    for flag in _given(inventory):
        variable = _MANAGED[flag.component].get(flag.name)
        # In kubeadm's own document, certificates and leases may be set by hand: nothing else follows them.
        is_free = flag.variable == _CONFIGURATION and variable in ("", "kube_leader_election")
        if not _FLAG.fullmatch(flag.name):
            fix = f"write '{flag.name.lstrip('-').split('=')[0]}', without dashes in front and without the value"
            yield _found(inventory, "0913", flag, "is not the name of a flag", fix)
        elif variable is not None and not is_free:
            fix = f"remove it and set {variable}" if variable else "remove it"
            yield _found(inventory, "0815", flag, "is managed by this collection", fix)
        else:
            yield from _taken(inventory, flag)


def _taken(inventory: Inventory, flag: _Flag) -> Iterator[Finding]:
    """Whether this version has the flag, can read its value, and knows the admission plugins in it."""
    known = accepted_by(inventory)
    section = f"flags of {flag.component}"
    if known and flag.name not in known[section]:
        free = set(known[section]) - set(_MANAGED[flag.component])
        yield _found(inventory, "0816", flag, *_unknown(flag, section, flag.name, free))
    elif known:
        kind = KINDS[known[section][flag.name]]
        if not re.fullmatch(kind.form, flag.value):
            wrong = f"must be {kind.name}, or the {flag.component} would not start"
            seen = f"{flag.component} flag {flag.name} {show(flag.value)}"
            yield _found(inventory, "0842", flag, wrong, f"write its value as {kind.example}", seen)
    for plugin in split_list(flag.value) if known and flag.name.endswith("-admission-plugins") else ():
        if plugin not in known["admission plugins"]:
            problem = _unknown(flag, "admission plugins", plugin, known["admission plugins"])
            yield _found(inventory, "0816", flag, *problem, f"admission plugin {show(plugin)}")


def _unknown(flag: _Flag, section: str, name: str, known: Iterable[str]) -> tuple[str, str]:
    """What is wrong with a name that this version does not have, and what to do."""
    gone = gone_since(section, name)
    suggestion = "" if gone else closest(name, known)
    wrong = f"is gone since Kubernetes {gone}" if gone else "is unknown to this version of Kubernetes"
    return (
        f"{wrong}: the {flag.component} would not start",
        f"remove it{', or write ' + suggestion if suggestion else ''}",
    )


class _Gate(NamedTuple):
    """A feature gate of the user, with the flag or the variable that sets it."""

    name: str
    value: str
    flag: _Flag
    section: str


def _gates(inventory: Inventory) -> Iterator[_Gate]:
    for flag in _given(inventory):
        for setting in split_list(flag.value) if flag.name == "feature-gates" else ():
            name, _equals, value = setting.removeprefix("kube:").partition("=")
            yield _Gate(name, value, flag, "feature gates")
    for variable, component, section in (
        (_KUBELET_CONFIG, KUBELET, "feature gates"),
        ("kube_proxy_config", "kube-proxy", "feature gates"),
        (_CONFIGURATION, "first control plane", "kubeadm's feature gates"),
    ):
        gates = inventory.mapping(variable).get("featureGates")
        for name, value in gates.items() if isinstance(gates, Mapping) else ():
            yield _Gate(str(name), str(value), _Flag(component, "feature-gates", "", variable), section)


def feature_gates(inventory: Inventory) -> Iterator[Finding]:
    """This version has all feature gates, and they can have these values."""
    for gate in _gates(inventory):
        known = accepted_by(inventory).get(gate.section, {})
        fixed = known.get(gate.name, "")
        if known and gate.name not in known:
            problem = _unknown(gate.flag, gate.section, gate.name, known)
        elif fixed and _is_true(gate.value) != _is_true(fixed):
            always = "on" if _is_true(fixed) else "off"
            problem = f"is always {always}: the {gate.flag.component} would not start", "remove it"
        else:
            continue
        yield _found(inventory, "0830", gate.flag, *problem, f"feature gate {show(gate.name)}")


def _is_true(value: str) -> bool:
    return value.lower() in ("true", "t", "1")


def service(inventory: Inventory) -> Iterator[Finding]:
    """No flag is set with which API servers would run, but not answer."""
    for flag in _given(inventory):
        problem = _out_of_service(flag) if flag.component == API_SERVER else None
        if problem:
            yield _found(inventory, "0835", flag, *problem, f"{flag.component} flag {flag.name} {show(flag.value)}")


def _out_of_service(flag: _Flag) -> tuple[str, str] | None:
    if flag.name == "anonymous-auth" and not _is_true(flag.value):
        wrong = "takes API servers out of service: the kubelet and haproxy ask for their health without credentials"
        return wrong, "remove it, and name the paths that are open in a file for authentication-config"
    if flag.name == "authorization-mode" and not {"Node", "RBAC"} <= set(flag.value.split(",")):
        return "locks nodes and components out", "write Node,RBAC, and others behind them"
    address = parse_address(flag.value) if flag.name == "bind-address" else None
    if address is not None and address.is_loopback:
        return "hides API servers from the load balancers and all other hosts", "remove it"
    return None


def kubelet(inventory: Inventory) -> Iterator[Finding]:
    """The kubelet can start, has its health check, and runs the control plane's static pods."""
    configured = inventory.mapping(_KUBELET_CONFIG)
    for key, wrong, fix in _kubelet_problems(configured):
        yield about(inventory, "0837", _KUBELET_CONFIG, wrong, fix, seen=f"{key} {show(configured.get(key))}")


def _kubelet_problems(configured: Mapping[str, object]) -> Iterator[tuple[str, str, str]]:
    if configured.get("staticPodPath", MANIFESTS) != MANIFESTS:
        yield "staticPodPath", f"is not {MANIFESTS}, where kubeadm puts the control plane", "leave it out"
    if configured.get("enableServer") is False:
        yield "enableServer", "keeps API servers from asking kubelets, for logs among others", "leave it out"
    if configured.get("registerNode") is False:
        yield "registerNode", "keeps hosts from becoming nodes", "leave it out"
    if configured.get("healthzPort") == 0:
        yield "healthzPort", "lets nobody ask whether the kubelet is healthy, as kubeadm does", "leave it out"


def reservations(inventory: Inventory) -> Iterator[Finding]:
    """The kubelet reserves what its other settings need.

    These are warnings, because /etc/default/kubelet on the host may have the missing flags.
    """
    configured = inventory.mapping(_KUBELET_CONFIG)
    for host in inventory.nodes:
        given = dict(flags(inventory.records("kube_kubelet_extra_args", host)))
        for key, wrong, fix in _unreserved(configured, given):
            fix = f"set {fix}, unless /etc/default/kubelet does"
            seen = f"{key} {show(configured[key])}"
            yield about(inventory, "0838", _KUBELET_CONFIG, wrong, fix, host=host, seen=seen)


def _unreserved(configured: Mapping[str, object], given: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    reserved = [configured.get(f"{part}Reserved") for part in _PARTS]
    has_cpu = any(isinstance(resources, Mapping) and resources.get("cpu") for resources in reserved)
    by_flag = "reserved-cpus" in given or any("cpu=" in given.get(f"{part}-reserved", "") for part in _PARTS)
    is_static = configured.get("cpuManagerPolicy") == "static" and "cpu-manager-policy" not in given
    if is_static and not (has_cpu or configured.get("reservedSystemCPUs") or by_flag):
        wrong = "wants processors that are reserved: the kubelet would not start"
        yield "cpuManagerPolicy", wrong, "cpu in kubeReserved, or reservedSystemCPUs"
    enforced = configured.get("enforceNodeAllocatable") if "enforce-node-allocatable" not in given else None
    for part in _PARTS:
        cgroup = f"{part}ReservedCgroup"
        is_enforced = isinstance(enforced, list) and any(str(one).startswith(f"{part}-reserved") for one in enforced)
        if is_enforced and not (configured.get(cgroup) or given.get(f"{part}-reserved-cgroup")):
            yield "enforceNodeAllocatable", f"wants {cgroup}: the kubelet would not start", cgroup


def files(inventory: Inventory) -> Iterator[Finding]:
    """The file that a flag names is mounted into the component's container."""
    for flag in _given(inventory):
        is_file = flag.name.endswith(("file", "config")) and flag.value.startswith("/")
        section = _SECTIONS.get(flag.component)
        if is_file and section and not _is_mounted(inventory, section, flag):
            wrong = f"is not mounted into the container of the {flag.component}, which would not start"
            fix = f"add it to {section}.extraVolumes of {_CONFIGURATION}, and put it on every control plane"
            yield _found(inventory, "0836", flag, wrong, fix, f"{flag.name} {show(flag.value)}")


def _is_mounted(inventory: Inventory, section: str, flag: _Flag) -> bool:
    volumes = nested(inventory.mapping(_CONFIGURATION), section, "extraVolumes")
    own = [str(nested(volume, "mountPath")) for volume in volumes] if isinstance(volumes, list) else []
    return any(f"{flag.value}/".startswith(path.rstrip("/") + "/") for path in (*_MOUNTED[flag.component], *own))


RULES = (
    Rule("0815", names),
    Rule("0830", feature_gates),
    Rule("0835", service),
    Rule("0836", files),
    Rule("0837", kubelet),
    Rule("0838", reservations),
)
