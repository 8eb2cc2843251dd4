# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _conditions/kubespray.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import (
    CONTROL_PLANES,
    NODES,
    Case,
    World,
    fact,
    service,
)


def built_by_kubespray(world: World, endpoint: str = "10.0.0.1:6443") -> World:
    for host in NODES:
        world.facts[host]["kubespray"] = "managed"
    for number, host in enumerate(CONTROL_PLANES, 1):
        facts = world.facts[host]
        facts["kubeadm"]["manifests"].remove("etcd.yaml")
        facts["services"]["etcd"], facts["addresses"] = service(), [f"10.0.0.{number}"]
        facts["configuration"] = {"components": {"kube-apiserver": [f"--advertise-address=10.0.0.{number}", "--v=2"]}}
        for index, member in enumerate(world.members(host), 1):
            member.update(name=f"etcd{index}", peer_urls=[f"https://10.0.0.{index}:2380"])
    world.facts["w1"]["kubeadm"]["unknown_manifests"] = ["nginx-proxy.yml"]
    world.kept = Configuration({"controlPlaneEndpoint": endpoint}, {"clusterDNS": ["169.254.25.10"]})
    return world


CASES = (
    Case("AdoptionFinished", "", "unfinished", fact("w1", "kubespray", "adopting"), "warning"),
    Case("EndpointIsRedundant", "cp1", "10.0.0.1:6443", built_by_kubespray, "warning"),
)
