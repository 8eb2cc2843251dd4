# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the packages, runtimes, kernel and kubelet settings of single hosts and groups."""

import re
from collections.abc import Iterator

from ...module_utils._host.kernel import sysctl_path
from ...module_utils._host.runtime import CONTAINERD
from .._inventory.model import Inventory
from .._inventory.values import show
from .._plan import runtimes
from .._plan.node_settings import KUBELET_VARIABLE, proxy_sets_conntrack
from . import documents, records
from .common import Rule, about, is_dns_name
from .findings import Finding
from .releases import accepted_by

# apt would read a trailing hyphen as a request to remove the package.
_PACKAGE = re.compile(r"[A-Za-z0-9][A-Za-z0-9_+.-]*[A-Za-z0-9+]")
_MANAGED_PACKAGES = ("kubeadm", "kubelet", "kubectl", CONTAINERD.package, "containerd", "runc")
_RUNTIME_FIELDS = {
    "binary": records.Field("an absolute path", records.matching(r"/\S+")),
    "type": records.Field("a shim such as io.containerd.runsc.v1", records.matching(r"[\w-]+(\.[\w-]+)+")),
    "options": records.DICT,
}
# kubeadm or the playbooks rely on one value of these fields for the whole cluster.
_CLUSTER_FIELDS = (
    *("apiVersion", "kind", "cgroupDriver", "clusterDNS", "clusterDomain", "containerRuntimeEndpoint"),
    *("protectKernelDefaults", "resolvConf", "rotateCertificates", "serverTLSBootstrap"),
)
_MODULES, _SYSCTLS = "node_kernel_modules", "node_sysctls"


def check_packages(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube_host_packages has package names, and none that conflicts with the node's own packages."""
    variable = "kube_host_packages"
    for host in inventory.hosts:
        for name in inventory.strings(variable, host):
            if not _PACKAGE.fullmatch(name):
                fix = "list one name per item; for a version, use kube_packages_more"
                yield about(inventory, "E1170", variable, "is not a package name", fix, host, show(name))
            elif name in _MANAGED_PACKAGES and host in inventory.nodes:
                problem = "conflicts with the packages that this collection installs on nodes"
                yield about(inventory, "E1170", variable, problem, "delete this entry", host, show(name))


def check_runtimes(inventory: Inventory) -> Iterator[Finding]:
    """Check the names and keys of the additional runtimes."""
    for host in inventory.nodes:
        for name, runtime in inventory.mapping(runtimes.VARIABLE, host).items():
            for problem, fix in _runtime_problems(str(name), runtime):
                yield about(inventory, "E1171", runtimes.VARIABLE, problem, fix, host, show(name))


def _runtime_problems(name: str, runtime: object) -> Iterator[tuple[str, str]]:
    if name == "runc":
        yield "is the default runtime", "choose another name, or configure runc in kube_containerd_config"
    elif "." in name or not is_dns_name(name):
        yield "is not a valid name for a runtime handler", "use at most 63 lowercase letters, digits and hyphens"
    if isinstance(runtime, dict):
        yield from records.problems(runtime, _RUNTIME_FIELDS)
    elif runtime is not None:
        yield "must be a dict", f"use a dict with the optional keys {', '.join(_RUNTIME_FIELDS)}"


def check_kubelet_fields(inventory: Inventory) -> Iterator[Finding]:
    """Check that each field exists, has the right type, and may differ between nodes."""
    for host in inventory.nodes:
        configured = inventory.mapping(KUBELET_VARIABLE, host)
        for one in (
            documents.problems(accepted_by(inventory), "KubeletConfiguration", "", configured) if configured else ()
        ):
            yield about(inventory, one.code, KUBELET_VARIABLE, one.message, one.fix, host, one.path)
        for field in (field for field in _CLUSTER_FIELDS if field in configured):
            problem = "must be the same on all nodes"
            yield about(inventory, "E1172", KUBELET_VARIABLE, problem, "move it to kube_kubelet_config", host, field)


def check_kernel_settings(inventory: Inventory) -> Iterator[Finding]:
    """Check the types of the node role's kernel modules and sysctls, and sysctls that conflict with the cluster."""
    for host in inventory.nodes:
        given = inventory.plain.get(host, {})
        modules, sysctls = given.get(_MODULES, []), given.get(_SYSCTLS) or {}
        if not isinstance(modules, list) or not all(isinstance(name, str) for name in modules):
            fix = "write it as [iscsi_tcp, nbd], in a YAML file"
            yield about(inventory, "E1175", _MODULES, "is not a list of names", fix, host, show(modules))
        fix = "write it as {vm.max_map_count: 262144}, in a YAML file"
        if not isinstance(sysctls, dict):
            yield about(inventory, "E1175", _SYSCTLS, "is not a dict", fix, host, show(sysctls))
            continue
        for name, value in sysctls.items():
            if not isinstance(value, (str, int, float)):
                yield about(inventory, "E1175", _SYSCTLS, "needs a number or a string", fix, host, show(name))
            elif conflict := _sysctl_conflict(inventory, str(name), value):
                yield about(inventory, "W1176", _SYSCTLS, *conflict, host, f"{name} = {value}")


def _sysctl_conflict(inventory: Inventory, name: str, value: object) -> tuple[str, str] | None:
    path, is_off = sysctl_path(name).removeprefix("/proc/sys/"), value in (0, "0")
    families = {f"ipv{network.version}" for network in inventory.pod_networks()}
    if is_off and path in ("net/ipv4/ip_forward", *(f"net/{family}/conf/all/forwarding" for family in families)):
        return "stops the node from forwarding pod traffic", "delete this entry"
    if not is_off and "ipv6" in families and re.fullmatch(r"net/ipv6/conf/(all|default)/disable_ipv6", path):
        return "disables IPv6, which the pods use", "delete this entry"
    if proxy_sets_conntrack(inventory) and path.endswith("/nf_conntrack_max"):
        return "competes with the limit that kube-proxy sets", "set conntrack.min in kube_proxy_config instead"
    return None


INVENTORY_RULES = (
    Rule("E1170", check_packages),
    Rule("E1171", check_runtimes),
    Rule("E1172", check_kubelet_fields),
    Rule("E1175", check_kernel_settings),
)
