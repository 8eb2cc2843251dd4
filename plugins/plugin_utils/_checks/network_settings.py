# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that CNI settings apply to the selected plugin and are consistent with the other variables."""

import json
import re
from collections.abc import Iterator

from ...module_utils._core import versions
from .._inventory.model import Inventory, IPNetwork, parse_networks
from .._inventory.variables import default_of
from .._plan import endpoint
from .._plan.cni_takeover import as_text, cilium_value, has_kube_proxy
from .common import Rule, about
from .findings import Finding

_VALUES = "kube_cilium_values"
# Download sources and versions are omitted, because a site may set them for all of its clusters.
_PLUGINS_BY_VARIABLE = {
    "kube_flannel_interface": ("flannel",),
    "kube_calico_vxlan": ("calico",),
    "kube_calico_ip_autodetection": ("calico",),
    "kube_cilium_hubble": ("cilium",),
    _VALUES: ("cilium",),
    "kube_network_mtu": ("flannel", "calico", "cilium"),
}
# Values that the chart's templates/validate.yaml rejects, with the minor version of Cilium that removed them.
_REMOVED_VALUES = {
    "tunnel": 15,
    "enableK8sEventHandover": 15,
    "enableCnpStatusUpdates": 15,
    "containerRuntime.integration": 16,
    "encryption.interface": 16,
    "encryption.keyFile": 16,
    "encryption.mountPath": 16,
    "encryption.secretName": 16,
    "endpointStatus": 16,
    "etcd.managed": 16,
    "proxy.prometheus.enabled": 16,
    "remoteNodeIdentity": 16,
    "ciliumEndpointSlice.sliceMode": 18,
    "enableCiliumEndpointSlice": 18,
}
_POOL = "ipam.operator.clusterPoolIPv{}PodCIDRList"
_MASK_VARIABLES = {4: "kube_node_cidr_mask", 6: "kube_node_cidr_mask_ipv6"}
_BOOLEAN_REPLACEMENT_SINCE = 16
_AUTODETECTION = re.compile(r"first-found|kubernetes-internal-ip|(can-reach|interface|skip-interface|cidr)=\S.*")


def check_unused_settings(inventory: Inventory) -> Iterator[Finding]:
    """Warn about settings for a CNI plugin other than the selected one."""
    plugin = inventory.text("kube_network_plugin")
    for name, plugins in _PLUGINS_BY_VARIABLE.items():
        if plugin not in plugins and inventory.deciding_host(name) and inventory.value(name) != default_of(name):
            problem = f"has no effect, because kube_network_plugin is {plugin}"
            choose = f", or choose {plugins[0]} before you build the cluster" if len(plugins) == 1 else ""
            yield about(inventory, "W0940", name, problem, f"remove it{choose}", observed="")


def check_calico_autodetection(inventory: Inventory) -> Iterator[Finding]:
    """Check the IP autodetection method. calico-node exits if it is unknown."""
    name = "kube_calico_ip_autodetection"
    method = inventory.text(name)
    if method and inventory.text("kube_network_plugin") == "calico" and not _AUTODETECTION.fullmatch(method):
        fix = (
            "use kubernetes-internal-ip, first-found, interface=REGEX, skip-interface=REGEX, cidr=CIDR or can-reach=IP"
        )
        yield about(inventory, "E0456", name, "is not a Calico IP autodetection method", fix)


def check_cilium_values(inventory: Inventory) -> Iterator[Finding]:
    """Report invalid Helm values early, because the chart is rendered only after kubeadm init."""
    if inventory.text("kube_network_plugin") == "cilium":
        for check in (
            _check_rejected_values,
            _check_agent_enabled,
            _check_kube_proxy_replacement,
            _check_api_address,
            _check_pod_cidrs,
            _check_unused_pool,
            _check_native_routing_cidr,
        ):
            yield from check(inventory)


def _finding(inventory: Inventory, code: str, path: str, problem: str, fix: str) -> Finding:
    return about(
        inventory, code, _VALUES, problem, fix, observed=f"{path}: {json.dumps(cilium_value(inventory, path))}"
    )


def _pod_cidrs(inventory: Inventory) -> dict[int, str]:
    return {network.version: str(network) for network in inventory.pod_networks()}


def _networks(inventory: Inventory, path: str) -> list[IPNetwork]:
    return list(parse_networks(as_text(cilium_value(inventory, path, "")).replace(" ", ",")))


def _check_rejected_values(inventory: Inventory) -> Iterator[Finding]:
    version = versions.parse(inventory.text("kube_cilium_version"))
    minor = version.minor if version else 0
    for path, since in _REMOVED_VALUES.items():
        if minor >= since and cilium_value(inventory, path):
            fix = f"see the upgrade notes of Cilium 1.{since} for its replacement"
            yield _finding(inventory, "E0453", path, f"was removed in Cilium 1.{since}", fix)
    replacement = as_text(cilium_value(inventory, "kubeProxyReplacement", ""))
    if minor >= _BOOLEAN_REPLACEMENT_SINCE and replacement not in ("", "true", "false"):
        yield _finding(
            inventory, "E0453", "kubeProxyReplacement", "is rejected by the Cilium Helm chart", "use true or false"
        )
    mode = cilium_value(inventory, "ipam.mode")
    derived = mode == "cluster-pool" and cilium_value(inventory, "nativeRoutingCIDRFromClusterPool")
    exempt = derived or mode in ("eni", "alibabacloud") or cilium_value(inventory, "ipMasqAgent.enabled")
    if cilium_value(inventory, "routingMode") != "native" or exempt or cilium_value(inventory, "eni.enabled"):
        return
    for family, cidr in _pod_cidrs(inventory).items():
        masquerades = all(
            cilium_value(inventory, one, True) for one in (f"enableIPv{family}Masquerade", f"ipv{family}.enabled")
        )
        if masquerades and not cilium_value(inventory, f"ipv{family}NativeRoutingCIDR"):
            key = f"ipv{family}NativeRoutingCIDR"
            yield _finding(inventory, "E0453", "routingMode", f"needs {key}", f"add {key}: {cidr}")


def _check_agent_enabled(inventory: Inventory) -> Iterator[Finding]:
    if as_text(cilium_value(inventory, "agent", True)) == "false":
        yield _finding(inventory, "E0454", "agent", "leaves all nodes without a CNI", "delete this value")


def _check_kube_proxy_replacement(inventory: Inventory) -> Iterator[Finding]:
    if has_kube_proxy(inventory):
        return
    if as_text(cilium_value(inventory, "kubeProxyReplacement", True)) == "false":
        problem = "would break all Services, because kube_cluster_configuration also disables kube-proxy"
        yield _finding(inventory, "E0454", "kubeProxyReplacement", problem, "delete this value, or enable kube-proxy")
    has_other_source = any(cilium_value(inventory, path) for path in ("k8sServiceHostRef.name", "k8s.apiServerURLs"))
    if cilium_value(inventory, "k8sServiceHost") == "" and not has_other_source:
        problem = "leaves Cilium unable to reach the API server, because kube_cluster_configuration disables kube-proxy"
        yield _finding(inventory, "E0454", "k8sServiceHost", problem, "delete this value")


def _check_api_address(inventory: Inventory) -> Iterator[Finding]:
    host, port = (as_text(cilium_value(inventory, f"k8sService{part}", "")) for part in ("Host", "Port"))
    try:
        api = endpoint.decide(inventory, {}, "")
    except ValueError:  # reported with kube_api_endpoint
        return
    fix = "delete k8sServiceHost and k8sServicePort; this collection sets them when needed"
    if endpoint.is_loopback(host) and not endpoint.is_loopback(api.host) and inventory.workers:
        problem = "is a loopback address, but workers run no local load balancer for the API"
        yield _finding(inventory, "W0455", "k8sServiceHost", problem, fix)
    elif port and host != "auto" and port not in (str(api.port), str(inventory.number("kube_api_port"))):
        yield _finding(inventory, "W0455", "k8sServicePort", f"is not the port of the API endpoint, {api.port}", fix)


def _check_pod_cidrs(inventory: Inventory) -> Iterator[Finding]:
    cidrs = _pod_cidrs(inventory)
    for family in (4, 6) if cidrs else ():
        path = f"ipv{family}.enabled"
        if cilium_value(inventory, path, family in cidrs) != (family in cidrs):
            yield _finding(inventory, "W0455", path, "contradicts kube_pod_subnet", "delete this value")
    for family, cidr in cidrs.items() if cilium_value(inventory, "ipam.mode") == "cluster-pool" else ():
        path = _POOL.format(family)
        pools = _networks(inventory, path)
        pod_cidr = parse_networks(cidr)[0]
        if not pools or any(
            pool.network_address not in pod_cidr or pool.prefixlen < pod_cidr.prefixlen for pool in pools
        ):
            problem = "assigns pod IPs outside kube_pod_subnet, so they may overlap with host or Service addresses"
            fix = f"before you build the cluster, add {path}: [{cidr}]"
            yield _finding(inventory, "W0455", "ipam.mode", problem, fix)


def _check_unused_pool(inventory: Inventory) -> Iterator[Finding]:
    if cilium_value(inventory, "ipam.mode", "kubernetes") != "kubernetes":
        return
    problem = "has no effect, because ipam.mode is kubernetes"
    for family, cidr in _pod_cidrs(inventory).items():
        fix = "delete this value; before you build the cluster, {} can be changed instead"
        if _networks(inventory, _POOL.format(family)) not in ([], list(parse_networks(cidr))):
            yield _finding(inventory, "W0455", _POOL.format(family), problem, fix.format("kube_pod_subnet"))
        path, name = f"ipam.operator.clusterPoolIPv{family}MaskSize", _MASK_VARIABLES[family]
        if as_text(cilium_value(inventory, path, "")) not in ("", str(inventory.number(name))):
            yield _finding(inventory, "W0455", path, problem, fix.format(name))


def _check_native_routing_cidr(inventory: Inventory) -> Iterator[Finding]:
    mode = cilium_value(inventory, "ipam.mode", "kubernetes")
    if cilium_value(inventory, "routingMode") != "native" or mode not in ("kubernetes", "cluster-pool"):
        return
    for family, cidr in _pod_cidrs(inventory).items():
        path = f"ipv{family}NativeRoutingCIDR"
        pools = _networks(inventory, _POOL.format(family)) if mode == "cluster-pool" else parse_networks(cidr)
        for native in _networks(inventory, path):
            if any(pool.network_address not in native or pool.prefixlen < native.prefixlen for pool in pools):
                problem = "does not contain all pod IPs, so traffic between pods can be masqueraded"
                yield _finding(inventory, "W0455", path, problem, f"use {cidr} (kube_pod_subnet) or a wider CIDR")


INVENTORY_RULES = (
    Rule("W0940", check_unused_settings),
    Rule("E0456", check_calico_autodetection),
    Rule("E0453", check_cilium_values),
)
