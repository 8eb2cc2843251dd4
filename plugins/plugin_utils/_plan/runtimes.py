# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derives containerd's settings, the node labels and the RuntimeClasses from kube_runtimes."""

from collections.abc import Iterable, Mapping

from ...module_utils._addons import runtime_classes
from ...module_utils._facts.model import HostFacts
from ...module_utils._host_setup.runtime_handlers import RUNC_SHIM, Handler
from ...module_utils._kubeadm.documents import merge
from ...module_utils._kubeadm.drift import value_at
from .._inventory.model import Inventory
from .model import Node

VARIABLE = "kube_runtimes"
_TABLE = ("plugins", "io.containerd.cri.v1.runtime", "containerd", "runtimes")


def handlers(inventory: Inventory, host: str) -> dict[str, dict[str, object]]:
    """containerd's table for each runtime of a host. kube_containerd_config takes precedence."""
    config = inventory.mapping("kube_containerd_config", host)
    return {
        name: merge(_handler(name, runtime if isinstance(runtime, dict) else {}), value_at(config, (*_TABLE, name)))
        for name, runtime in inventory.mapping(VARIABLE, host).items()
    }


def _handler(name: str, runtime: Mapping[str, object]) -> Handler:
    handler = Handler(runtime_type=str(runtime.get("type", RUNC_SHIM)))
    if handler["runtime_type"] == RUNC_SHIM:
        handler["options"] = {"BinaryName": runtime.get("binary", name), "SystemdCgroup": True}
    elif "binary" in runtime:
        handler["runtime_path"] = str(runtime["binary"])
    if runtime.get("options"):
        handler["options"] = merge(handler.get("options"), runtime["options"])
    return handler


def containerd_config(inventory: Inventory, host: str) -> dict[str, object]:
    """kube_containerd_config with the host's runtimes added."""
    config: Mapping[str, object] = handlers(inventory, host)
    for key in reversed(_TABLE) if config else ():
        config = {key: config}
    return dict(merge(config, inventory.mapping("kube_containerd_config", host)))


def add_labels(nodes: Iterable[Node], inventory: Inventory, first: HostFacts | None) -> None:
    """Add to the desired nodes the labels of their runtimes, and the removal of obsolete ones."""
    current = {node["name"]: node["labels"] for node in (first.cluster_nodes if first else ())}
    names = {inventory.node_name(host): list(map(str, inventory.mapping(VARIABLE, host))) for host in inventory.nodes}
    for node in nodes:
        labels = runtime_classes.node_labels(current.get(node["name"], ()), names[node["name"]])
        node["labels"] = {**labels, **node["labels"]}


def classes(inventory: Inventory, first: HostFacts | None) -> list[str] | None:
    """The names of all RuntimeClasses, or None if those in the cluster need no change."""
    desired = sorted({str(name) for host in inventory.nodes for name in inventory.mapping(VARIABLE, host)})
    current = (first.cluster.runtime_classes or {}) if first and first.cluster else {}
    return desired if any(runtime_classes.changes(current, desired)) else None
