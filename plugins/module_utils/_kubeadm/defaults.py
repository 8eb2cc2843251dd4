# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Defaults of kubeadm, the kubelet and kube-proxy, and helpers that merge them with the user's settings."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence

from .._core.module import Json
from .._core.paths import CA_CERTIFICATE, MANIFESTS

# Fields that default to true (defaults.go in each component's API package).
_TRUE_BY_DEFAULT = """
authentication.webhook.enabled cgroupsPerQOS cpuCFSQuota enableControllerAttachDetach enableDebugFlagsHandler
enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler failCgroupV1 failSwapOn
localStorageCapacityIsolation makeIPTablesUtilChains registerNode serializeImagePulls iptables.localhostNodePorts
"""

#: kubeadm's defaults for list flags (phases/controlplane/manifests.go). An entry in extraArgs replaces the whole list.
LIST_FLAGS = {
    "enable-admission-plugins": ("NodeRestriction",),
    "controllers": ("*", "bootstrapsigner", "tokencleaner"),
    "requestheader-allowed-names": ("front-proxy-client",),
    "requestheader-extra-headers-prefix": ("X-Remote-Extra-",),
    "requestheader-group-headers": ("X-Remote-Group",),
    "requestheader-username-headers": ("X-Remote-User",),
}
#: The kubelet drops all of these if evictionHard sets any signal (pkg/kubelet/eviction/defaults_linux.go).
EVICTION_HARD = {
    "memory.available": "100Mi",
    "nodefs.available": "10%",
    "nodefs.inodesFree": "5%",
    "imagefs.available": "15%",
    "imagefs.inodesFree": "5%",
}
MERGE_EVICTION = "mergeDefaultEvictionSettings"

# The short alias of each controller that this collection looks up (cmd/kube-controller-manager/names).
_CONTROLLER_ALIASES = {
    "bootstrap-signer-controller": "bootstrapsigner",
    "certificatesigningrequest-approving-controller": "csrapproving",
    "certificatesigningrequest-signing-controller": "csrsigning",
    "deployment-controller": "deployment",
    "token-cleaner-controller": "tokencleaner",
}


def list_items(args: Sequence[object], name: str) -> list[str]:
    """The items of a list flag in extraArgs, which may repeat the flag. Controller names become their short alias."""
    flags = [arg for arg in args if isinstance(arg, Mapping) and str(arg.get("name")).replace("_", "-") == name]
    items = (item.strip() for flag in flags for item in str(flag.get("value", "")).split(","))
    return ["-" * item.startswith("-") + _alias(item.removeprefix("-")) for item in items if item]


def _alias(name: str) -> str:
    return _CONTROLLER_ALIASES.get(name, name)


def omitted_items(args: Sequence[object], name: str) -> list[str]:
    """kubeadm's default items that a list flag neither names nor disables. An empty flag disables them all."""
    items = list_items(args, name)
    explicit = {item.removeprefix("-") for item in items} | set(list_items(args, "disable-admission-plugins"))
    if "deployment" in items:  # the user has listed all controllers by name, so "*" must not be added
        explicit.add("*")
    return [item for item in LIST_FLAGS[name] if item not in explicit] if items else []


def with_default_items(args: Sequence[Mapping[str, object]]) -> list[Mapping[str, object]]:
    """Prepend the omitted default items to each list flag in extraArgs."""
    merged_args = list(args)
    for name in LIST_FLAGS:
        if omitted := omitted_items(args, name):
            index = next(index for index, arg in enumerate(args) if list_items([arg], name))
            merged_args[index] = {**args[index], "value": ",".join([*omitted, str(args[index]["value"])])}
    return merged_args


def omitted_thresholds(config: Mapping[str, object]) -> dict[str, str]:
    """The default thresholds that evictionHard would drop; none if mergeDefaultEvictionSettings is set."""
    configured = config.get("evictionHard")
    if not (configured and isinstance(configured, Mapping)) or config.get(MERGE_EVICTION) is not None:
        return {}
    return {signal: limit for signal, limit in EVICTION_HARD.items() if signal not in configured}


def with_default_thresholds(config: Json) -> dict[str, object]:
    """Add the omitted default thresholds to evictionHard in a KubeletConfiguration."""
    omitted = omitted_thresholds(config)
    return {**config, "evictionHard": {**omitted, **config["evictionHard"]}} if omitted else dict(config)


def value_of(settings: Mapping[str, object], path: str) -> object:
    """The value of a setting. If it is unset: True for settings that default to true, otherwise None."""
    return settings.get(path, True if path in _TRUE_BY_DEFAULT.split() else None)


def kubelet_defaults(network: Mapping[str, str]) -> dict[str, object]:
    """kubeadm's defaults for the kubelet (componentconfigs/kubelet.go). `network` is the networking section."""
    service_cidr = ipaddress.ip_network(network["serviceSubnet"].split(",")[0].strip())
    return {
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": CA_CERTIFICATE},
        },
        "authorization": {"mode": "Webhook"},
        "cgroupDriver": "systemd",
        "clusterDNS": [str(service_cidr[10])],
        "clusterDomain": network["dnsDomain"],
        "healthzBindAddress": "127.0.0.1",
        "healthzPort": 10248,
        "staticPodPath": MANIFESTS,
    }


def proxy_defaults(network: Mapping[str, str]) -> dict[str, object]:
    """kubeadm's defaults for kube-proxy (componentconfigs/kubeproxy.go)."""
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
