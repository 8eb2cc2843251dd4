# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The pod network of the living cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

from ..api.kubectl import Kubectl, is_not_found, kubectl_error
from ..core.module import Json

# DaemonSets that enforce NetworkPolicies, by what their names have in them.
_ENFORCERS = re.compile(r"calico|canal|cilium|kube-router|weave|antrea|ovn|network-polic")
_SETS = "/apis/apps/v1/daemonsets"
_CILIUM = re.compile(r"/cilium\S*:v(\d+\.\d+\.\d+)")


def read(kubectl: Kubectl) -> Json:
    """What the checks need to know of the pod network; each may be "".

    `cilium` is its version, `calico` the namespace of its pods, `vxlan` the mode of Calico's first pool of addresses,
    and `unenforced` a NetworkPolicy without effect as namespace/name.
    """
    sets = {item["metadata"]["name"]: item for item in _items(kubectl, _SETS)}
    agent = _CILIUM.search(json.dumps(sets.get("cilium", {}).get("spec", {})))
    calico = str(sets.get("calico-node", {}).get("metadata", {}).get("namespace", ""))
    pools = _items(kubectl, "/apis/crd.projectcalico.org/v1/ippools") if calico else []
    return {
        "cilium": agent[1] if agent else "",
        "calico": calico,
        "vxlan": str(pools[0]["spec"].get("vxlanMode") or "Never") if pools else "",
        "unenforced": unenforced(kubectl, list(sets)),
    }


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
