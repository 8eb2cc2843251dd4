# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans the backup of a cluster that kubespray manages."""

from ...module_utils._etcd.release import KNOWN_DIGESTS
from ...module_utils._facts.model import HostFacts
from .._inventory.model import Inventory
from .model import Kubespray

_NAME = "kube_cluster_name"


def backup(inventory: Inventory, first: HostFacts | None, etcd_version: str) -> Kubespray:
    """`etcd_version` is "" if Kubernetes is older than this collection supports."""
    if first is None or not first.kubespray:
        return {}
    # restore.yml compares the name with that of the converted inventory.
    stored = "" if inventory.deciding_host(_NAME) else first.cluster_configuration.get("clusterName")
    return {
        "cluster_name": str(stored or inventory.text(_NAME)),
        "etcdutl_version": etcd_version or min(KNOWN_DIGESTS)[0],
    }
