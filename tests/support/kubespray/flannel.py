# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""flannel as kubespray deploys it: in kube-system, with one DaemonSet per architecture and one selector for all."""

from __future__ import annotations

import copy
import json

import yaml

from bench.builds import flannel_manifest
from tests.support.hosts.inventory import Inventory
from tests.support.kubespray.kubeadm_files import POD_CIDR

_LABELS = {"app": "flannel", "tier": "node"}
_BACKEND = {"Type": "vxlan", "VNI": 1, "Port": 8472, "DirectRouting": False}


def manifest(inventory: Inventory) -> str:
    """The benchmark's manifest with kubespray's differences."""
    text = flannel_manifest(inventory).replace("namespace: kube-flannel", "namespace: kube-system")
    _namespace, *documents, config_map, daemon_set = yaml.safe_load_all(text)
    network = {"Network": POD_CIDR, "EnableIPv4": True, "EnableNFTables": False, "Backend": _BACKEND}
    config_map["data"]["net-conf.json"] = json.dumps(network)
    template = daemon_set["spec"]["template"]
    for labelled in (config_map, daemon_set, template):
        labelled["metadata"]["labels"] = dict(_LABELS)
    daemon_set["spec"]["updateStrategy"] = {"rollingUpdate": {"maxUnavailable": "20%"}}
    template["spec"] |= {"dnsPolicy": "ClusterFirstWithHostNet", "tolerations": [{"operator": "Exists"}]}
    (container,) = template["spec"]["containers"]
    container["command"] += container.pop("args")
    container["env"].append({"name": "EVENT_QUEUE_DEPTH", "value": "5000"})
    container["resources"] = {"requests": {"cpu": "150m", "memory": "64M"}, "limits": {"cpu": "300m", "memory": "500M"}}
    documents.append(config_map)
    for arch in ("amd64", "arm", "arm64", "ppc64le", "s390x"):
        daemon_set["metadata"]["name"] = "kube-flannel" if arch == "amd64" else f"kube-flannel-ds-{arch}"
        labels = {"kubernetes.io/os": "linux", "kubernetes.io/arch": arch}
        expressions = [{"key": key, "operator": "In", "values": [value]} for key, value in labels.items()]
        terms = {"nodeSelectorTerms": [{"matchExpressions": expressions}]}
        template["spec"]["affinity"] = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}
        documents.append(copy.deepcopy(daemon_set))
    return str(yaml.safe_dump_all(documents))
