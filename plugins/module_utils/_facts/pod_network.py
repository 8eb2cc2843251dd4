# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gather the facts of the cluster's pod network."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import cast

from .._api.kubectl import Kubectl, is_not_found, kubectl_error
from .._api.objects import is_unmanaged
from .._api.schema import Container, Workload
from .._core.module import Json
from .model import Flannel, PodNetwork, UnmanagedCni

#: The init containers of flannel's pods that start and end the enforcement of NetworkPolicies.
ENFORCE_POLICIES, REMOVE_POLICIES = "kube-router", "remove-policy-rules"
# Matches the name of a container that enforces NetworkPolicies. Unlike its image, that is the same with any mirror.
_POLICY_ENFORCERS = re.compile(r"calico-node|cilium-agent|kube-router|weave-npc|antrea-agent|ovn.*|.*network-polic.*")
_CNI_MOUNT = re.compile(r'"path": "/etc/cni(/net\.d)?/?"')
_AUTODETECTION = "IP_AUTODETECTION_METHOD"
_CILIUM_VERSION = re.compile(r"/cilium\S*:v(\d+\.\d+\.\d+)")
_CALICO_VERSION = re.compile(r"/node:v(\d+\.\d+\.\d+)")
#: The CNI plugin and the ConfigMap for each DaemonSet that the network role can install.
_PLUGINS = {
    "cilium": ("cilium", "cilium-config"),
    "calico-node": ("calico", "calico-config"),
    "kube-flannel-ds": ("flannel", "kube-flannel-cfg"),
}
#: Keys of cilium-config that affect addressing, routing and security, with the Helm value and its default.
#: kube_chart compares all other keys, but only later in the run.
CILIUM_VALUES: dict[str, tuple[str, object]] = {
    "ipam": ("ipam.mode", "cluster-pool"),
    "cluster-pool-ipv4-cidr": ("ipam.operator.clusterPoolIPv4PodCIDRList", ["10.0.0.0/8"]),
    "cluster-pool-ipv4-mask-size": ("ipam.operator.clusterPoolIPv4MaskSize", 24),
    "cluster-pool-ipv6-cidr": ("ipam.operator.clusterPoolIPv6PodCIDRList", ["fd00::/104"]),
    "cluster-pool-ipv6-mask-size": ("ipam.operator.clusterPoolIPv6MaskSize", 120),
    "enable-ipv4": ("ipv4.enabled", True),
    "enable-ipv6": ("ipv6.enabled", False),
    "mtu": ("MTU", 0),
    "routing-mode": ("routingMode", "tunnel"),
    "tunnel-protocol": ("tunnelProtocol", "vxlan"),
    "ipv4-native-routing-cidr": ("ipv4NativeRoutingCIDR", ""),
    "ipv6-native-routing-cidr": ("ipv6NativeRoutingCIDR", ""),
    "auto-direct-node-routes": ("autoDirectNodeRoutes", False),
    "enable-ipv4-masquerade": ("enableIPv4Masquerade", True),
    "enable-bpf-masquerade": ("bpf.masquerade", False),
    "kube-proxy-replacement": ("kubeProxyReplacement", False),
    "encryption": ("encryption.enabled", False),
    "encryption-type": ("encryption.type", "ipsec"),
    "enable-policy": ("policyEnforcementMode", "default"),
    "enable-host-firewall": ("hostFirewall.enabled", False),
    "enable-l7-proxy": ("l7Proxy", True),
    "enable-bgp-control-plane": ("bgpControlPlane.enabled", False),
    "enable-l2-announcements": ("l2announcements.enabled", False),
    "enable-gateway-api": ("gatewayAPI.enabled", False),
    "enable-ingress-controller": ("ingressController.enabled", False),
    "enable-hubble": ("hubble.enabled", True),
    "cni-exclusive": ("cni.exclusive", True),
    "cluster-name": ("cluster.name", "default"),
    "cluster-id": ("cluster.id", 0),
}
_CALICO_KEYS = ("veth_mtu", "calico_backend", "typha_service_name", _AUTODETECTION, "IP6_AUTODETECTION_METHOD")
#: These flannel settings are ignored: the network role writes them, another check compares them, or they are defaults.
_FLANNEL_IGNORED = re.compile(
    r"(Network|IPv6Network|EnableIPv[46]|Backend\.Type)=.*|.*=false|Backend\.(VNI=1|Port=8472)|SubnetLen=.*"
)
_FLANNEL_INTERFACE = re.compile(r"--?((?:iface|public-ip)[\w-]*)(?:=(.*))?")


def read(kubectl: Kubectl) -> PodNetwork:
    """The facts of the pod network; QuorumError if a query fails."""
    daemon_sets = {item["metadata"]["name"]: item for item in _daemon_sets(kubectl)}
    cilium_version = _CILIUM_VERSION.search(json.dumps(daemon_sets.get("cilium", {}).get("spec", {})))
    calico = daemon_sets.get("calico-node", {})
    namespace = calico.get("metadata", {}).get("namespace", "")
    pools = _items(kubectl, "/apis/crd.projectcalico.org/v1/ippools") if namespace else []
    environment = _container(calico).get("env") or []
    return PodNetwork(
        daemon_set=cni_daemon_set(kubectl, list(daemon_sets.values())),
        cilium=cilium_version[1] if cilium_version else "",
        calico=namespace,
        vxlan=str(pools[0]["spec"].get("vxlanMode") or "Never") if pools else "",
        autodetection=next((one.get("value", "") for one in environment if one["name"] == _AUTODETECTION), ""),
        enforcer=_policy_enforcer(list(daemon_sets.values())),
        unenforced=unenforced_policy(kubectl, list(daemon_sets.values())),
        unmanaged=unmanaged_cni(kubectl, list(daemon_sets.values())),
    )


def cni_daemon_set(kubectl: Kubectl, daemon_sets: Sequence[Workload] | None = None) -> str:
    """The namespace/name of the DaemonSet that provides the pod network, or "". Its pods need not be ready.

    Well-known names come first, because chained plugins such as Istio's mount the CNI directory too.
    """
    listed = _daemon_sets(kubectl) if daemon_sets is None else daemon_sets
    scheduled = [one for one in listed if (one.get("status") or {}).get("desiredNumberScheduled")]
    found = [one for one in scheduled if one["metadata"]["name"] in (*_PLUGINS, "weave-net")]
    found += [one for one in scheduled if _CNI_MOUNT.search(json.dumps(one.get("spec")))]
    return "{namespace}/{name}".format(**found[0]["metadata"]) if found else ""


def flannel(kubectl: Kubectl) -> Flannel | None:
    """The cluster's flannel, None if it is not installed."""
    # Until release 0.19.2, flannel's manifest used the namespace kube-system.
    daemon_set = kubectl.workload("daemonset", "kube-flannel-ds", "kube-flannel") or next(
        iter(kubectl.workloads("daemonsets", "kube-system", "app=flannel")), None
    )
    if daemon_set is None:
        return None
    namespace = daemon_set["metadata"]["namespace"]
    config_map = kubectl.config_map("kube-flannel-cfg", namespace) or {}
    try:
        settings = json.loads(config_map["data"]["net-conf.json"])["Backend"]
        backend, mtu = settings["Type"], int(settings.get("MTU") or 0)
    except (KeyError, TypeError, ValueError):
        backend, mtu = "", 0
    if "quorum.kubernetes/pod-mtu" in (config_map.get("metadata", {}).get("annotations") or {}):
        mtu = 0
    selector = daemon_set["spec"]["selector"].get("matchLabels") or {}
    names = _container_names(daemon_set)
    policies = None if names.isdisjoint((ENFORCE_POLICIES, REMOVE_POLICIES)) else ENFORCE_POLICIES in names
    return Flannel(namespace, _container(daemon_set).get("args") or [], selector, backend, mtu, policies)


def unmanaged_cni(kubectl: Kubectl, daemon_sets: Sequence[Workload] | None = None) -> UnmanagedCni | None:
    """A CNI plugin whose DaemonSet this collection has never applied. DaemonSets are queried unless they are given."""
    for item in _daemon_sets(kubectl) if daemon_sets is None else daemon_sets:
        metadata = item["metadata"]
        if metadata["name"] in _PLUGINS and is_unmanaged(item):
            plugin, config_map = _PLUGINS[metadata["name"]]
            data = (kubectl.config_map(config_map, metadata["namespace"]) or {}).get("data") or {}
            if plugin == "calico":
                data = {**data, **{one["name"]: one.get("value", "") for one in _container(item).get("env") or []}}
            image = _container(item).get("image", "")
            version = _CILIUM_VERSION.search(image) or _CALICO_VERSION.search(image)
            return UnmanagedCni(
                plugin=plugin,
                helm="meta.helm.sh/release-name" in (metadata.get("annotations") or {}),
                version=version[1] if version else "",
                settings=_flannel_settings(data, _container(item)) if plugin == "flannel" else _compared_settings(data),
            )
    return None


def _container(daemon_set: Workload) -> Container:
    containers = daemon_set.get("spec", {}).get("template", {}).get("spec", {}).get("containers")
    return containers[0] if containers else {}


def _compared_settings(data: Mapping[str, str]) -> dict[str, str]:
    """The settings of Cilium or Calico that a takeover compares. Others may hold credentials."""
    encryption_types = [kind for kind in ("ipsec", "wireguard") if data.get(f"enable-{kind}") == "true"]
    derived = {"encryption": "true", "encryption-type": encryption_types[0]} if encryption_types else {}
    return {key: value for key, value in {**data, **derived}.items() if key in CILIUM_VALUES or key in _CALICO_KEYS}


def _flannel_settings(data: Mapping[str, str], container: Container) -> dict[str, str]:
    """The keys of net-conf.json that the role does not write, and the flags that select the interface."""
    try:
        config = json.loads(data.get("net-conf.json", "{}"))
    except ValueError:  # flannel cannot read it either
        config = {}
    backend = config.pop("Backend", None) or {}
    # Only vxlan's keys are read. Other backends may hold secrets (PSK), and the preflight checks reject them anyway.
    config |= {f"Backend.{key}": value for key, value in backend.items() if backend.get("Type") == "vxlan"}
    texts = {key: json.dumps(value).strip('"') for key, value in config.items()}
    settings = {key: value for key, value in texts.items() if not _FLANNEL_IGNORED.fullmatch(f"{key}={value}")}
    arguments = [*(container.get("command") or []), *(container.get("args") or [])]
    for argument, following in zip(arguments, [*arguments[1:], ""]):
        if flag := _FLANNEL_INTERFACE.fullmatch(argument):
            name = f"--{flag[1]}"
            settings[name] = ",".join(filter(None, [settings.get(name), flag[2] or following]))
    return settings


def unenforced_policy(kubectl: Kubectl, daemon_sets: Sequence[Workload] | None = None) -> str:
    """The namespace/name of a NetworkPolicy if none of the DaemonSets enforces policies, else ""."""
    policies = _items(kubectl, "/apis/networking.k8s.io/v1/networkpolicies?limit=1")
    if not policies or _policy_enforcer(_daemon_sets(kubectl) if daemon_sets is None else daemon_sets):
        return ""
    return "{namespace}/{name}".format(**policies[0]["metadata"])


def _policy_enforcer(daemon_sets: Sequence[Workload]) -> str:
    found = (one for one in daemon_sets if any(map(_POLICY_ENFORCERS.fullmatch, _container_names(one))))
    return next(("{namespace}/{name}".format(**one["metadata"]) for one in found), "")


def _container_names(daemon_set: Workload) -> set[str]:
    spec = daemon_set.get("spec", {}).get("template", {}).get("spec", {})
    return {one.get("name", "") for one in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))}


def _daemon_sets(kubectl: Kubectl) -> list[Workload]:
    return cast("list[Workload]", _items(kubectl, "/apis/apps/v1/daemonsets"))


def _items(kubectl: Kubectl, path: str) -> list[Json]:
    response = kubectl.raw(path)
    if not (response.ok or is_not_found(response)):
        raise kubectl_error(["get", path], response)
    return list(json.loads(response.stdout).get("items") or []) if response.ok and response.stdout else []
