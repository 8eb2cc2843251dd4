# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Defaults of kubeadm, the kubelet and kube-proxy, and how they are kept when a setting would replace them."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from ..core.module import Json
from ..core.paths import CA_CERTIFICATE, MANIFESTS

# They are on unless a document says false: defaults.go of the components' APIs.
_ON = """
authentication.webhook.enabled cgroupsPerQOS cpuCFSQuota enableControllerAttachDetach enableDebugFlagsHandler
enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler failCgroupV1 failSwapOn
localStorageCapacityIsolation makeIPTablesUtilChains registerNode serializeImagePulls iptables.localhostNodePorts
"""

#: kubeadm's values for flags that take a list (phases/controlplane/manifests.go). extraArgs replace them as a whole.
LIST_FLAGS = {
    "enable-admission-plugins": ("NodeRestriction",),
    "controllers": ("*", "bootstrapsigner", "tokencleaner"),
    "requestheader-allowed-names": ("front-proxy-client",),
    "requestheader-extra-headers-prefix": ("X-Remote-Extra-",),
    "requestheader-group-headers": ("X-Remote-Group",),
    "requestheader-username-headers": ("X-Remote-User",),
}
#: The kubelet drops all of these as soon as evictionHard has one signal (pkg/kubelet/eviction/defaults_linux.go).
EVICTION_HARD = {
    "memory.available": "100Mi",
    "nodefs.available": "10%",
    "nodefs.inodesFree": "5%",
    "imagefs.available": "15%",
    "imagefs.inodesFree": "5%",
}
MERGE_EVICTION = "mergeDefaultEvictionSettings"

# The short alias of each controller that is looked for by name (cmd/kube-controller-manager/names).
_CONTROLLER_ALIASES = {
    "bootstrap-signer-controller": "bootstrapsigner",
    "certificatesigningrequest-approving-controller": "csrapproving",
    "certificatesigningrequest-signing-controller": "csrsigning",
    "deployment-controller": "deployment",
    "token-cleaner-controller": "tokencleaner",
}


def list_items(args: Sequence[Any], name: str) -> list[str]:
    """The items of a list flag in extraArgs, where it may be repeated. Controllers get their short alias."""
    items = (item.strip() for arg in args if _is_flag(arg, name) for item in str(arg.get("value", "")).split(","))
    return ["-" * item.startswith("-") + _alias(item.removeprefix("-")) for item in items if item]


def _alias(name: str) -> str:
    return _CONTROLLER_ALIASES.get(name, name)


def _is_flag(arg: Any, name: str) -> bool:
    return isinstance(arg, Mapping) and str(arg.get("name")).replace("_", "-") == name


def omitted_items(args: Sequence[Any], name: str) -> list[str]:
    """kubeadm's items that a list flag neither names nor disables. An empty value disables all of them."""
    items = list_items(args, name)
    decided = {item.removeprefix("-") for item in items} | set(list_items(args, "disable-admission-plugins"))
    if "deployment" in items:  # only a list that enumerates all controllers names this one
        decided.add("*")
    return [item for item in LIST_FLAGS[name] if item not in decided] if items else []


def with_default_items(args: Sequence[Any]) -> list[Any]:
    """extraArgs whose list flags start with the items that they would otherwise remove."""
    completed = list(args)
    for name in LIST_FLAGS:
        if omitted := omitted_items(args, name):
            index = next(index for index, arg in enumerate(args) if list_items([arg], name))
            completed[index] = {**args[index], "value": ",".join([*omitted, str(args[index]["value"])])}
    return completed


def omitted_thresholds(config: Mapping[str, Any]) -> dict[str, str]:
    """Default thresholds that evictionHard would remove, unless mergeDefaultEvictionSettings decides that."""
    given = config.get("evictionHard")
    if not (given and isinstance(given, Mapping)) or config.get(MERGE_EVICTION) is not None:
        return {}
    return {signal: limit for signal, limit in EVICTION_HARD.items() if signal not in given}


def with_default_thresholds(config: Mapping[str, Any]) -> Json:
    """A KubeletConfiguration whose evictionHard has the default for each signal that it omits."""
    omitted = omitted_thresholds(config)
    return {**config, "evictionHard": {**omitted, **config["evictionHard"]}} if omitted else dict(config)


def value_of(settings: Mapping[str, Any], path: str) -> Any:
    """The value of a setting, also of one that is on because nobody wrote it."""
    return settings.get(path, True if path in _ON.split() else None)


def kubelet(network: Json) -> Json:
    """kubeadm's defaults for the kubelet: Default in its componentconfigs/kubelet.go."""
    return {
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": CA_CERTIFICATE},
        },
        "authorization": {"mode": "Webhook"},
        "cgroupDriver": "systemd",
        "clusterDNS": [_dns_address(network)],
        "clusterDomain": network["dnsDomain"],
        "healthzBindAddress": "127.0.0.1",
        "healthzPort": 10248,
        "staticPodPath": MANIFESTS,
    }


def _dns_address(network: Json) -> str:
    """The tenth address of the first range of services."""
    return str(ipaddress.ip_network(network["serviceSubnet"].split(",")[0].strip())[10])


def proxy(network: Json) -> Json:
    """kubeadm's defaults for kube-proxy: Default in its componentconfigs/kubeproxy.go."""
    return {
        "bindAddressHardFail": False,
        "clientConnection": {"kubeconfig": "/var/lib/kube-proxy/kubeconfig.conf"},
        "clusterCIDR": network["podSubnet"],
        "conntrack": {"tcpBeLiberal": False},
        "enableProfiling": False,
        "iptables": {"masqueradeAll": False},
        "ipvs": {"strictARP": False},
        "nftables": {"masqueradeAll": False},
        "winkernel": {"enableDSR": False, "forwardHealthCheckVip": False},
    }
