# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans the administrator's manifests and the flags for an external cloud provider."""

from ...module_utils._addons import user_manifests
from ...module_utils._facts.model import HostFacts
from .._inventory.codes import OVERWRITE
from .._inventory.model import Inventory, Source
from . import data_directories

CLOUD_FLAG = "cloud-provider"


def manifest_texts(inventory: Inventory) -> list[str]:
    return [inventory.sources.get(path, Source()).text for path in inventory.strings("kube_manifests")]


def has_pending_manifests(inventory: Inventory, first: HostFacts | None) -> bool:
    applied = (first.cluster.manifests or ()) if first and first.cluster and not inventory.flag(OVERWRITE) else ()
    return any(user_manifests.fingerprint(text) not in applied for text in manifest_texts(inventory))


def cloud_flags(inventory: Inventory) -> dict[str, str]:
    """The flags of the kubelet and the controller manager for kube_cloud_provider."""
    return {CLOUD_FLAG: "external"} if inventory.text("kube_cloud_provider") == "external" else {}


def added_kubelet_args(inventory: Inventory, host: str, facts: HostFacts | None = None) -> list[dict[str, object]]:
    """The flags that a kubelet needs in addition to kube_kubelet_extra_args."""
    names = [one.get("name") for one in inventory.records("kube_kubelet_extra_args", host)]
    flags = {**cloud_flags(inventory), **data_directories.kubelet_flags(facts)}
    return [{"name": name, "value": value} for name, value in flags.items() if name not in names]


def kubelet_args(inventory: Inventory, host: str, facts: HostFacts | None = None) -> list[dict[str, object]]:
    return [*inventory.records("kube_kubelet_extra_args", host), *added_kubelet_args(inventory, host, facts)]
