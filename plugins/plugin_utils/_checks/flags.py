# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for flags and feature gates that would keep a component from starting, or that this collection manages."""

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ...module_utils._core import paths
from ...module_utils._kubeadm.control_plane_files import FILE_FLAG
from .._inventory import cis
from .._inventory.accepted import VALUE_TYPES, example, is_flag_value, removed_in
from .._inventory.model import Inventory, parse_address, split_list
from .._inventory.spelling import closest
from .._inventory.values import show
from .._plan import addons, control_plane, hardening, node_settings
from . import documents, settings
from .common import Rule, about, flags
from .findings import Finding
from .releases import accepted_by
from .settings import (
    API_SERVER,
    CONFIGURATION,
    CONTROLLER_MANAGER,
    KUBELET,
    KUBELET_CONFIG,
    SCHEDULER,
    SECTIONS,
    Setting,
    all_flags,
    is_true,
)

_RESERVATIONS = ("kube", "system")  # the kubelet can reserve resources for each
_FLAG = re.compile(r"[a-z0-9]+([.-][a-z0-9]+)*", re.IGNORECASE)
_AUDIT_BACKENDS = ("audit-log-path", "audit-webhook-config-file")
# Paths that kubeadm mounts into the containers (phases/controlplane/volumes.go), without those of managed flags.
_CERTIFICATE_MOUNTS = (
    "/etc/kubernetes/pki",
    "/etc/ssl/certs",
    "/etc/pki/ca-trust",
    "/etc/pki/tls/certs",
    "/etc/ca-certificates",
    "/usr/share/ca-certificates",
    "/usr/local/share/ca-certificates",
)
_DEFAULT_MOUNTS = {
    API_SERVER: _CERTIFICATE_MOUNTS,
    CONTROLLER_MANAGER: (*_CERTIFICATE_MOUNTS, "/etc/kubernetes/controller-manager.conf"),
    SCHEDULER: ("/etc/kubernetes/scheduler.conf",),
}
_KUBECONFIGS = ("kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig")
# Flags that kubeadm or this collection sets, and that have no variable. For the others see `Variable.flags`.
_MANAGED_FLAGS = {
    API_SERVER: (
        "etcd-servers",
        "etcd-cafile",
        "etcd-certfile",
        "etcd-keyfile",
        "client-ca-file",
        "tls-cert-file",
        "tls-private-key-file",
        "service-account-key-file",
        "service-account-signing-key-file",
        "kubelet-client-certificate",
        "kubelet-client-key",
        "proxy-client-cert-file",
        "proxy-client-key-file",
        "requestheader-client-ca-file",
        "enable-bootstrap-token-auth",
    ),
    CONTROLLER_MANAGER: (
        *_KUBECONFIGS,
        "allocate-node-cidrs",
        "client-ca-file",
        "cluster-signing-cert-file",
        "cluster-signing-key-file",
        "root-ca-file",
        "service-account-private-key-file",
    ),
    SCHEDULER: _KUBECONFIGS,
    KUBELET: ("kubeconfig", "bootstrap-kubeconfig", "container-runtime-endpoint", "cluster-dns", "cgroup-driver"),
}
# Kubelet settings that a node relies on: the required value, and the effect of any other.
_KUBELET_REQUIREMENTS: dict[str, tuple[object, str]] = {
    "staticPodPath": (paths.MANIFESTS, f"is not {paths.MANIFESTS}, where kubeadm writes the static pod manifests"),
    "enableServer": (True, "disables the kubelet API, which kubectl logs and exec need"),
    "registerNode": (True, "keeps the kubelet from registering its node"),
    "cert-dir": (
        posixpath.dirname(paths.KUBELET_CERTIFICATE),
        "moves the kubelet's client certificate, so every run would treat the node as partially joined and reset it",
    ),
}


def _finding(inventory: Inventory, code: str, flag: Setting, problem: str, fix: str, observed: str = "") -> Finding:
    return flag.finding(inventory, code, problem, fix, observed or f"{flag.component} flag {show(flag.name)}")


def _managed_by(component: str, name: str) -> str | None:
    """The variable that sets a managed flag, "" if it has no variable, None if the flag is not managed."""
    return "" if name in _MANAGED_FLAGS[component] else documents.FLAG_VARIABLES.get(f"{component} --{name}")


def check_flag_names(inventory: Inventory) -> Iterator[Finding]:
    """Check that flags have no leading dashes, are not managed by this collection, and exist in this version."""
    for flag in all_flags(inventory):
        variable = _managed_by(flag.component, flag.name)
        # ClusterConfiguration may override certificate and leader election flags: nothing else depends on them.
        may_override = flag.variable == CONFIGURATION and variable in ("", "kube_leader_election")
        if not _FLAG.fullmatch(flag.name):
            fix = f"change it to '{flag.name.lstrip('-').split('=')[0]}', without leading dashes and without the value"
            yield _finding(inventory, "E0913", flag, "is malformed", fix)
        elif variable is None or may_override or _is_harmless(inventory, flag, variable):
            yield from accepted(inventory, flag)
        elif flag.name == "allocate-node-cidrs":
            problem = f"leaves nodes without the pod CIDR that {inventory.text('kube_network_plugin')} needs"
            yield flag.finding(inventory, "E0815", problem, "remove it, or use a CNI with its own IPAM")
        else:
            fix = f"remove it and set {variable}" if variable else "remove it"
            yield _finding(inventory, "E0815", flag, "is managed by this collection", fix)


def _is_harmless(inventory: Inventory, flag: Setting, variable: str) -> bool:
    """Whether a managed flag has the value that this collection would set, or a value that breaks nothing."""
    if flag.name == "allocate-node-cidrs":
        plugin = inventory.text("kube_network_plugin")
        ipam = inventory.nested("kube_cilium_values", "ipam.mode") or "kubernetes"
        return is_true(flag.value) or not (plugin == "flannel" or (plugin == "cilium" and ipam == "kubernetes"))
    if flag.name.startswith("node-cidr-mask-size"):
        return (flag.name, flag.text) in documents.variable_flags(inventory)[SECTIONS[CONTROLLER_MANAGER]]
    if variable == "kube_leader_election":  # it sets the same timings for both components
        return not inventory.mapping(variable)
    return bool(variable and flag.text) and flag.text == inventory.text(variable, flag.host)


def accepted(inventory: Inventory, flag: Setting) -> Iterator[Finding]:
    """Check that this version has the flag, can parse its value, and has the admission plugins that it lists."""
    known = accepted_by(inventory)
    section = f"flags of {flag.component}"
    if known and flag.name not in known[section]:
        unmanaged = {name for name in known[section] if _managed_by(flag.component, name) is None}
        yield _finding(inventory, "E0816", flag, *_describe_unknown(flag, section, flag.name, unmanaged))
    elif known:
        kind = VALUE_TYPES[known[section][flag.name]]
        if not is_flag_value(known[section][flag.name], flag.text):
            message = f"is not {kind.name}, so the {flag.component} would not start"
            observed = f"{flag.component} flag {flag.name} {show(flag.value)}"
            name = settings.as_field(known, flag)[0] if flag.component == KUBELET else flag.name
            yield _finding(inventory, "E0842", flag, message, f"set its value to {example(kind, name)}", observed)
        elif flag.component == KUBELET:
            yield from _check_as_kubelet_field(inventory, flag)
    for plugin in flag.items if known and flag.name.endswith("-admission-plugins") else ():
        if plugin not in known["admission plugins"]:
            problem = _describe_unknown(flag, "admission plugins", plugin, known["admission plugins"])
            yield _finding(inventory, "E0816", flag, *problem, f"admission plugin {show(plugin)}")


def _check_as_kubelet_field(inventory: Inventory, flag: Setting) -> Iterator[Finding]:
    """Check that the value of a kubelet flag is valid for the corresponding KubeletConfiguration field."""
    known = accepted_by(inventory)
    field, value = settings.as_field(known, flag)
    kind = known["KubeletConfiguration"].get(field, "")
    if kind.lstrip("[]{}").startswith(("=", "size", "threshold", "duration")):
        for problem in documents.problems(known, kind, flag.name, value):
            yield _finding(
                inventory, "E0842", flag, problem.message, "correct its value", f"kubelet flag {problem.path}"
            )


def _describe_unknown(flag: Setting, section: str, name: str, known: Iterable[str]) -> tuple[str, str]:
    """The message and the fix for a name that this version does not have."""
    release = removed_in(section, name)
    suggestion = "" if release else closest(name, known)
    problem = f"was removed in Kubernetes {release}" if release else "does not exist in this version of Kubernetes"
    return (
        f"{problem}, so the {flag.component} would not start",
        f"remove it{', or use ' + suggestion if suggestion else ''}",
    )


class _Gate(NamedTuple):
    """A feature gate from the inventory, with the flag or the variable that sets it."""

    name: str
    value: str
    flag: Setting
    section: str


def _gates(inventory: Inventory) -> Iterator[_Gate]:
    for flag in all_flags(inventory):
        for setting in flag.items if flag.name == "feature-gates" else ():
            name, _equals, value = setting.removeprefix("kube:").partition("=")
            yield _Gate(name, value, flag, "feature gates")
    for variable, component, section in (
        (KUBELET_CONFIG, KUBELET, "feature gates"),
        ("kube_proxy_config", "kube-proxy", "feature gates"),
        (CONFIGURATION, "first control plane", "kubeadm's feature gates"),
    ):
        gates = inventory.mapping(variable).get("featureGates")
        for name, value in gates.items() if isinstance(gates, Mapping) else ():
            yield _Gate(str(name), str(value), Setting(component, "feature-gates", "", variable), section)
    for host in inventory.nodes:
        gates = inventory.mapping(node_settings.KUBELET_VARIABLE, host).get("featureGates")
        for name, value in gates.items() if isinstance(gates, Mapping) else ():
            source = Setting(KUBELET, "feature-gates", "", node_settings.KUBELET_VARIABLE, host)
            yield _Gate(str(name), str(value), source, "feature gates")


def check_feature_gates(inventory: Inventory) -> Iterator[Finding]:
    """Check that this version has every feature gate, and none is locked to another value."""
    for gate in _gates(inventory):
        known = accepted_by(inventory).get(gate.section, {})
        locked = known.get(gate.name, "")
        if known and gate.name not in known:
            problem = _describe_unknown(gate.flag, gate.section, gate.name, known)
        elif locked and is_true(gate.value) != is_true(locked):
            locked_value = "true" if is_true(locked) else "false"
            problem = f"is locked to {locked_value}, so the {gate.flag.component} would not start", "remove it"
        else:
            continue
        yield _finding(inventory, "E0830", gate.flag, *problem, f"feature gate {show(gate.name)}")


def check_api_server_usable(inventory: Inventory) -> Iterator[Finding]:
    """Check that no flag makes a running API server unusable."""
    for flag in all_flags(inventory):
        problem = _availability_problem(flag) if flag.component == API_SERVER else None
        if problem:
            yield _finding(inventory, "E0835", flag, *problem, f"{flag.component} flag {flag.name} {show(flag.value)}")


def _availability_problem(flag: Setting) -> tuple[str, str] | None:
    if flag.name == "anonymous-auth" and not is_true(flag.value):
        problem = "breaks the API server's health checks, because the kubelet and haproxy send them without credentials"
        return problem, "remove it; to restrict anonymous access, use kube_hardening or the authentication-config flag"
    if flag.name == "authorization-mode" and not {"Node", "RBAC"} <= set(flag.text.split(",")):
        return "denies access to nodes and control plane components", "use Node,RBAC, followed by any other modes"
    address = parse_address(flag.text) if flag.name == "bind-address" else None
    if address is not None and address.is_loopback:
        return "makes API servers unreachable from load balancers and all other hosts", "remove it"
    return None


def check_kubelet_requirements(inventory: Inventory) -> Iterator[Finding]:
    """Check for kubelet settings that disable its APIs or node registration, or change its default paths."""
    for host in inventory.nodes:
        configured = settings.kubelet_settings(inventory, host)
        for name, (needed, problem) in _KUBELET_REQUIREMENTS.items():
            one = configured.get(name)
            is_optional = name == "staticPodPath" and not inventory.is_control_plane(host)
            if one and not is_optional and isinstance(one.value, type(needed)) and _differs(one, needed):
                yield one.finding(inventory, "E0837", problem, "remove it")
        if (port := configured.get("healthzPort")) and port.value == 0:
            problem = "disables the kubelet's health endpoint, which kubeadm checks"
            yield port.finding(inventory, "E0837", problem, "remove it")
        if (root := configured.get("root-dir")) and _differs(root, paths.KUBELET):
            problem = "is not fully supported: reset.yml leaves the pods' volumes there"
            yield root.finding(inventory, "W0858", problem, f"remove it, and mount the disk at {paths.KUBELET}")


def _differs(setting: Setting, needed: object) -> bool:
    return posixpath.normpath(setting.text) != str(needed)


def check_reservations(inventory: Inventory) -> Iterator[Finding]:
    """Check that the CPU manager policy and enforceNodeAllocatable have the resource reservations that they require.

    These are warnings, because KUBELET_EXTRA_ARGS on the host may have the missing flags.
    """
    for host in inventory.nodes:
        configured = node_settings.kubelet_config(inventory, host)
        args = dict(flags(inventory.records("kube_kubelet_extra_args", host)))
        for key, problem, fix in _missing_reservations(configured, args):
            fix = f"set {fix}, unless it is already set in KUBELET_EXTRA_ARGS on the host"
            observed = f"{key} {show(configured[key])}"
            yield about(
                inventory, "W0838", settings.kubelet_variable(inventory, host, key), problem, fix, host, observed
            )


def _missing_reservations(configured: Mapping[str, object], args: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    reserved = [configured.get(f"{part}Reserved") for part in _RESERVATIONS]
    has_cpu = any(isinstance(resources, Mapping) and resources.get("cpu") for resources in reserved)
    by_flag = "reserved-cpus" in args or any("cpu=" in args.get(f"{part}-reserved", "") for part in _RESERVATIONS)
    is_static = configured.get("cpuManagerPolicy") == "static" and "cpu-manager-policy" not in args
    if is_static and not (has_cpu or configured.get("reservedSystemCPUs") or by_flag):
        problem = "is set without reserved CPUs, so the kubelet would not start"
        yield "cpuManagerPolicy", problem, "cpu in kubeReserved, or reservedSystemCPUs"
    enforced = configured.get("enforceNodeAllocatable") if "enforce-node-allocatable" not in args else None
    for part in _RESERVATIONS:
        cgroup = f"{part}ReservedCgroup"
        is_enforced = isinstance(enforced, list) and any(str(one).startswith(f"{part}-reserved") for one in enforced)
        if is_enforced and not (configured.get(cgroup) or args.get(f"{part}-reserved-cgroup")):
            yield "enforceNodeAllocatable", f"is set without {cgroup}, so the kubelet would not start", cgroup


def check_mounted_files(inventory: Inventory) -> Iterator[Finding]:
    """Check that the files referenced by flags are mounted into the component's container."""
    for flag in all_flags(inventory):
        if flag.component not in SECTIONS or not FILE_FLAG.fullmatch(flag.name):
            continue
        for path in split_list(flag.text.partition(":")[0]) if flag.name == "tls-sni-cert-key" else [flag.text]:
            if path.startswith("/") and _volume_for(inventory, flag.component, path) is None:
                problem = f"is not mounted into the static pod, so the {flag.component} would not start"
                volumes = f"{SECTIONS[flag.component]}.extraVolumes of {CONFIGURATION}"
                fix = f"add the file to {control_plane.VARIABLE}, or its directory to {volumes}"
                yield _finding(inventory, "E0836", flag, problem, fix, f"{flag.name} {show(path)}")


def _volume_for(inventory: Inventory, component: str, path: str) -> Mapping[str, object] | None:
    """The innermost volume that contains this container path."""
    extra_volumes = inventory.nested(CONFIGURATION, f"{SECTIONS[component]}.extraVolumes")
    added = control_plane.additions(inventory, component).directories
    volumes = [
        *(extra_volumes if isinstance(extra_volumes, list) else []),
        *({"mountPath": one, "readOnly": read_only} for one, read_only in added.items()),
        *({"mountPath": one, "readOnly": True} for one in _DEFAULT_MOUNTS[component]),
    ]
    by_path = {
        str(one.get("mountPath")).rstrip("/") + "/": one for one in reversed(volumes) if isinstance(one, Mapping)
    }
    return by_path.get(max((one for one in by_path if f"{path}/".startswith(one)), key=len, default=""))


def check_audit(inventory: Inventory) -> Iterator[Finding]:
    """Check that auditing has a policy and a backend, and its log is written to the host."""
    configured = {
        name: one for name, one in settings.control_plane_settings(inventory, API_SERVER).items() if one.value
    }
    backends = [configured[name] for name in _AUDIT_BACKENDS if name in configured]
    policy, log = configured.get("audit-policy-file"), configured.get("audit-log-path")
    has_both = hardening.is_enabled(inventory, cis.AUDIT)
    if backends and not (policy or has_both):
        yield backends[0].finding(
            inventory, "W0857", "has no effect without an audit policy", "set audit-policy-file too"
        )
    if policy and not (backends or has_both):
        fix = f"set {' or '.join(_AUDIT_BACKENDS)} too"
        yield policy.finding(inventory, "W0857", "has no effect without an audit backend", fix)
    if log and log.text != "-" and not log.text.startswith("/dev/"):
        volume = _volume_for(inventory, API_SERVER, log.text)
        fix = f"mount its directory writable with apiServer.extraVolumes in {CONFIGURATION}"
        if volume is None:
            yield log.finding(
                inventory, "W0857", "is not on a host volume, so the audit log is lost when the container restarts", fix
            )
        elif volume.get("readOnly") is True:
            yield log.finding(inventory, "E0836", f"is on a read-only volume, so the {API_SERVER} would not start", fix)


def check_kubelet_certificates(inventory: Inventory) -> Iterator[Finding]:
    """Check that kubelet serving certificates are not self-signed if the API servers verify them."""
    flag = settings.control_plane_settings(inventory, API_SERVER).get("kubelet-certificate-authority")
    if not (flag and flag.value) or addons.SERVER_TLS_BOOTSTRAP in addons.kubelet_settings(inventory):
        return
    for host in inventory.nodes:
        configured = settings.kubelet_settings(inventory, host)
        if not any(
            name in configured and configured[name].value for name in (addons.SERVER_TLS_BOOTSTRAP, "tlsCertFile")
        ):
            problem = (
                "makes the API server reject self-signed kubelet certificates, "
                "so kubectl logs, exec and port-forward fail"
            )
            yield flag.finding(
                inventory, "W0857", problem, f"set {addons.SERVER_TLS_BOOTSTRAP}: true in {KUBELET_CONFIG}"
            )
            return


INVENTORY_RULES = (
    Rule("E0815", check_flag_names),
    Rule("E0830", check_feature_gates),
    Rule("E0835", check_api_server_usable),
    Rule("E0836", check_mounted_files),
    Rule("E0837", check_kubelet_requirements),
    Rule("W0838", check_reservations),
    Rule("W0857", check_audit),
    Rule("W0857", check_kubelet_certificates),
)
