# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""More valid inventories: dual-stack, external etcd, a single node, a lab and an upgrade."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    World,
    bare,
    behind_a_vip,
    clusters,
    deployed,
    world,
)


def with_endpoint() -> World:
    """An external load balancer whose name all hosts resolve."""
    made = world().set("kube_api_endpoint", "api.example.com:6443")
    for facts in made.facts.values():
        facts["resolved"] = {"api.example.com": ["10.0.0.100"]}
    return made


def dual_stack() -> World:
    """IPv4 and IPv6 on every host."""
    made = world()
    made.set("kube_pod_subnet", "10.244.0.0/16,fd00:10:244::/56")
    made.set("kube_service_subnet", "10.96.0.0/12,fd00:10:96::/112")
    for number, facts in enumerate(made.facts.values()):
        facts["addresses"].append({"interface": "eth0", "address": f"fd00::{number + 1}", "prefix": 64, "mtu": 1500})
    return made


def ipv6() -> World:
    """IPv6 on every host, and nothing else."""
    made = world()
    made.set("kube_pod_subnet", "fd00:10:244::/56").set("kube_service_subnet", "fd00:10:96::/112")
    for number, (host, facts) in enumerate(made.facts.items()):
        made.set("ansible_host", f"fd00::{number + 1}", host)
        facts["addresses"] = [{"interface": "eth0", "address": f"fd00::{number + 1}", "prefix": 64, "mtu": 1500}]
    return made


def external_etcd() -> World:
    """Three dedicated etcd hosts."""
    return behind_a_vip().group("etcd", "etcd1", "etcd2", "etcd3").set("kube_etcd_version", "3.7.1")


def upgrading(target: str = "1.37.3", current: str = "1.36.4", etcd: str = "3.6.14") -> World:
    """A running cluster about to be upgraded."""
    made = deployed(behind_a_vip().set("kube_version", current), current, etcd).set("kube_version", target)
    made.purpose = "upgrade"
    return made


def one_node() -> World:
    """A single-node cluster."""
    made = world(1, 0)
    return made.group("kube_node", "cp1")


def through_nat() -> World:
    """Hosts behind one NAT address with different ports, as in Vagrant."""
    made = world()
    for port, (host, facts) in enumerate(made.facts.items()):
        made.set("ansible_host", "127.0.0.1", host).set("ansible_port", 2200 + port, host)
        made.set("kube_node_ip", facts["addresses"][0]["address"], host)
    return made


def vip6() -> World:
    """An IPv6 VIP."""
    made = ipv6()
    made.group("load_balancer", "lb1", "lb2").set("kube_api_vip", "fd00::100")
    for number, host in enumerate(("lb1", "lb2")):
        address = f"fd00::{number + 50}"
        made.set("ansible_host", address, host)
        made.facts[host] = bare(host, address)
        made.facts[host]["addresses"][0]["prefix"] = 64
    return made


def partly_built() -> World:
    """The first control plane is running, the second was interrupted, and the others are fresh."""
    made = deployed()
    for host in ("cp2", "cp3", "w1", "w2"):
        fresh = bare(host, made.facts[host]["addresses"][0]["address"])
        made.facts[host] = fresh
    made.facts["cp2"]["kubeadm"].update(
        state="partial", role="control_plane", ca_sha256=made.facts["cp1"]["kubeadm"]["ca_sha256"]
    )
    made.facts["cp2"]["ports"] = {"2379": {"process": "etcd"}, "10250": {"process": "kubelet"}}
    made.facts["cp2"]["addresses"].append({"interface": "cni0", "address": "10.244.2.1", "prefix": 24, "mtu": 1450})
    for cluster in clusters(made):
        cluster["nodes"] = cluster["nodes"][:1]
    return made


def lab() -> World:
    """The settings that a container lab on cgroup v1 needs."""
    made = world(load_balancers=1)
    made.set("kube_kubelet_config", {"failCgroupV1": False, "featureGates": {"KubeletInUserNamespace": True}})
    made.set("kube_ignore_preflight_errors", ["SystemVerification"])
    made.set("kube_proxy_config", {"conntrack": {"maxPerCore": 0, "min": 0}})
    made.set("kube_registry_mirrors", {"registry.k8s.io": ["http://10.77.0.1:5680"]})
    made.set("kube_package_repository", "http://10.77.0.1:5681/core:/stable:/v{minor}/deb/")
    for facts in made.facts.values():
        facts.update(cgroup_version=1, swap=["/dev/sda2"])
    return made
