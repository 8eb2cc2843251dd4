# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The pod network of the living cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

from ..api.kubectl import Kubectl, is_not_found, kubectl_error
from ..api.objects import is_unmanaged
from ..core.module import Json

# DaemonSets that enforce NetworkPolicies, by what their names have in them.
_ENFORCERS = re.compile(r"calico|canal|cilium|kube-router|weave|antrea|ovn|network-polic")
_AUTODETECTION = "IP_AUTODETECTION_METHOD"
_SETS = "/apis/apps/v1/daemonsets"
_CILIUM = re.compile(r"/cilium\S*:v(\d+\.\d+\.\d+)")
_CALICO = re.compile(r"/node:v(\d+\.\d+\.\d+)")
#: The CNIs of the role network by the names of their DaemonSets, with their ConfigMaps.
_PLUGINS = {
    "cilium": ("cilium", "cilium-config"),
    "calico-node": ("calico", "calico-config"),
    "kube-flannel-ds": ("flannel", "kube-flannel-cfg"),
}
#: Keys of cilium-config that decide on addresses, routes and security, with the chart's value and its default.
#: kube_chart compares all other keys, but only when the run has reached it.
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
_CALICO_KEYS = ("veth_mtu", "calico_backend", "typha_service_name")
#: What the role writes itself or other checks compare, and settings at flannel's own defaults.
_FLANNEL_COVERED = re.compile(
    r"(Network|IPv6Network|EnableIPv[46]|Backend\.Type)=.*|.*=false|Backend\.(VNI=1|Port=8472)|SubnetLen=.*"
)
_FLANNEL_INTERFACE = re.compile(r"--?((?:iface|public-ip)[\w-]*)(?:=(.*))?")


def read(kubectl: Kubectl) -> Json:
    """What the checks need to know of the pod network; each may be "".

    `cilium` is its version, `calico` the namespace of its pods, `vxlan` the mode of Calico's first pool of addresses,
    `autodetection` Calico's IP_AUTODETECTION_METHOD, and `unenforced` a NetworkPolicy without effect as namespace/name.
    `unmanaged` is as the function of that name returns it.
    """
    sets = {item["metadata"]["name"]: item for item in _items(kubectl, _SETS)}
    agent = _CILIUM.search(json.dumps(sets.get("cilium", {}).get("spec", {})))
    calico = str(sets.get("calico-node", {}).get("metadata", {}).get("namespace", ""))
    pools = _items(kubectl, "/apis/crd.projectcalico.org/v1/ippools") if calico else []
    environment = _container(sets.get("calico-node", {})).get("env") or []
    return {
        "cilium": agent[1] if agent else "",
        "calico": calico,
        "vxlan": str(pools[0]["spec"].get("vxlanMode") or "Never") if pools else "",
        "autodetection": next((one.get("value", "") for one in environment if one["name"] == _AUTODETECTION), ""),
        "unenforced": unenforced(kubectl, list(sets)),
        "unmanaged": unmanaged(kubectl, list(sets.values())),
    }


def unmanaged(kubectl: Kubectl, sets: Sequence[Json] | None = None) -> Json:
    """A CNI whose DaemonSet this collection has never applied, {} if there is none. `sets` are all DaemonSets.

    It has its `plugin`, whether `helm` installed it, its `version` if known, and those `settings` that are compared.
    """
    for item in _items(kubectl, _SETS) if sets is None else sets:
        metadata = item["metadata"]
        if metadata["name"] in _PLUGINS and is_unmanaged(item):
            plugin, config_map = _PLUGINS[metadata["name"]]
            data = (kubectl.get("configmap", config_map, metadata["namespace"]) or {}).get("data") or {}
            image = _container(item).get("image", "")
            version = _CILIUM.search(image) or _CALICO.search(image)
            return {
                "plugin": plugin,
                "helm": "meta.helm.sh/release-name" in (metadata.get("annotations") or {}),
                "version": version[1] if version else "",
                "settings": _flannel(data, _container(item)) if plugin == "flannel" else _selected(data),
            }
    return {}


def _container(daemon_set: Json) -> Json:
    pod = daemon_set.get("spec", {}).get("template", {}).get("spec", {})
    return dict(next(iter(pod.get("containers") or []), {}))


def _selected(data: Json) -> Json:
    """The compared keys of Cilium's or Calico's ConfigMap. Others may hold credentials, and are no facts."""
    encrypted = [kind for kind in ("ipsec", "wireguard") if data.get(f"enable-{kind}") == "true"]
    derived = {"encryption": "true", "encryption-type": encrypted[0]} if encrypted else {}
    return {key: value for key, value in {**data, **derived}.items() if key in CILIUM_VALUES or key in _CALICO_KEYS}


def _flannel(data: Json, container: Json) -> Json:
    """The keys of net-conf.json that the role does not write, and the flags that choose the interface."""
    try:
        config = json.loads(data.get("net-conf.json", "{}"))
    except ValueError:  # flannel cannot read it either
        config = {}
    backend = config.pop("Backend", None) or {}
    # Other backends have keys such as PSK, and are refused as a whole.
    config |= {f"Backend.{key}": value for key, value in backend.items() if backend.get("Type") == "vxlan"}
    texts = {key: json.dumps(value).strip('"') for key, value in config.items()}
    settings = {key: value for key, value in texts.items() if not _FLANNEL_COVERED.fullmatch(f"{key}={value}")}
    words = [*(container.get("command") or []), *(container.get("args") or [])]
    for word, following in zip(words, [*words[1:], ""]):
        if flag := _FLANNEL_INTERFACE.fullmatch(word):
            name = f"--{flag[1]}"
            settings[name] = ",".join(filter(None, [settings.get(name), flag[2] or following]))
    return settings


def unenforced(kubectl: Kubectl, sets: Sequence[str] | None = None) -> str:
    """A NetworkPolicy without effect, as namespace/name, because no DaemonSet (`sets` are their names) enforces it."""
    policies = _items(kubectl, "/apis/networking.k8s.io/v1/networkpolicies?limit=1")
    if not policies:
        return ""
    names = [item["metadata"]["name"] for item in _items(kubectl, _SETS)] if sets is None else sets
    return "" if any(map(_ENFORCERS.search, names)) else "{namespace}/{name}".format(**policies[0]["metadata"])


def _items(kubectl: Kubectl, path: str) -> list[Json]:
    answer = kubectl.raw(path)
    if not (answer.ok or is_not_found(answer)):
        raise kubectl_error(["get", path], answer)
    return list(json.loads(answer.stdout).get("items") or []) if answer.ok and answer.stdout else []
