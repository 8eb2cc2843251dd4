# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of what connects pods: their network, names, and a service that somebody misses."""

from __future__ import annotations

from collections.abc import Iterator

from ..core.module import Json
from ..kubeadm.cluster_objects import COREDNS
from .machines import BROKEN_NODE, NODE_SERVICES
from .model import WARNING, Cluster, Condition, Fault, common_ends
from .nodes import api_view


def homes(cluster: Cluster) -> dict[str, str]:
    """Which host has which address in flannel's network."""
    return {found["own"]: host for host, found in cluster.asked(cluster.nodes, "overlay") if found["own"]}


def broken_ways(cluster: Cluster) -> Iterator[Fault]:
    """Nodes whose kernel has no way to the pods of others: an interface is down, or a route is lost."""
    known = homes(cluster)
    for host, found in cluster.asked(cluster.nodes, "overlay"):
        lost = [other for address, other in known.items() if address not in (found["own"], *found["routes"])]
        if found["down"]:
            yield Fault(f"the interface {', '.join(found['down'])} of the pod network is down", (host,))
        elif known and not found["own"]:
            yield Fault("the interface of the pod network is missing, which other nodes have", (host,))
        elif lost:
            yield Fault(f"there is no route to the pods of {', '.join(lost)}", (host,))


def cut_off(cluster: Cluster) -> Iterator[Fault]:
    """Nodes whose pods do not reach those of others. If all broken ways have one end in common, it is that node."""
    known = homes(cluster)
    for fact, seen, detail in (
        ("unreached", "pods do not reach those of other nodes", "no packet gets through flannel.1"),
        ("only_small", "large packets between pods are lost", "the network takes smaller ones than flannel.1 sends"),
    ):
        broken = [
            {host, known[address]}
            for host, found in cluster.asked(cluster.nodes, "overlay")
            for address in found[fact]
            if address in known  # the others are dead, or are not in the inventory any more
        ]
        if broken:
            yield Fault(seen, common_ends(cluster, broken), detail=detail)


def confined_pods(cluster: Cluster) -> Iterator[Fault]:
    """Nodes on which a new pod gets no network, or reaches less than the node itself does."""
    for host, found in cluster.asked(cluster.nodes, "pod"):
        facts = cluster.facts[host]
        reached = set(found["unreached"]) - set((facts.get("overlay") or {}).get("unreached", ()))
        lost = ["the cluster's DNS"] * bool(found["dns"] and facts.get("dns") == "") + ["other nodes"] * bool(reached)
        if found["wrong"]:
            fix = "look at /etc/cni/net.d and at the pods of the network (kubectl -n kube-flannel get pods -o wide)"
            yield Fault("a new pod gets no network", (host,), detail=found["wrong"], fix=fix)
        elif lost:
            # Each question to the DNS may go to another of its pods, so one that is cut off is met by chance.
            suspects = () if reached else cluster.nodes
            seen = f"pods do not reach {' and '.join(lost)}, and the node does"
            yield Fault(seen, (host,), detail=found["dns"], suspects=suspects)


def silent_dns(cluster: Cluster) -> Iterator[Fault]:
    """Nodes on which the cluster's DNS does not answer, and missing replicas of CoreDNS."""
    for host, reason in cluster.asked(cluster.nodes, "dns"):
        if reason:
            yield Fault("the cluster's DNS does not answer", (host,), detail=reason, suspects=cluster.hosts)
    for reason in api_view(cluster).get("coredns", ()) if COREDNS not in cluster.disabled else ():
        yield Fault(reason, state=WARNING, suspects=cluster.hosts)


def ignored_policies(cluster: Cluster) -> Iterator[Fault]:
    """NetworkPolicies that nothing in the cluster enforces."""
    views = (found.get("unenforced") for _host, found in cluster.asked(cluster.control_planes, "cluster"))
    name = next(filter(None, views), "")
    if name:
        yield Fault(f"the pod network ignores NetworkPolicies, such as {name}", state=WARNING)


def silent_name_servers(cluster: Cluster) -> Iterator[Fault]:
    """Name servers for the rest of the world that do not answer pods, or hosts, from which new pods take theirs."""
    for host, found in cluster.asked(cluster.nodes, "outside"):
        if found["silent"]:
            seen = f"the host's name server {', '.join(found['silent'])} does not answer"
            yield Fault(seen, (host,), WARNING)
        elif found["pods"] and found["answered"] and cluster.facts[host].get("dns") == "":
            seen = "CoreDNS resolves the cluster's own names, but no external names"
            yield Fault(seen, detail=found["pods"], suspects=cluster.nodes)


def missed(cluster: Cluster) -> Json:
    """What a control plane says about the service that was asked for; {} if none was, or nobody knows."""
    views = (found.get("service") for _host, found in cluster.asked(cluster.control_planes, "cluster"))
    return next(filter(None, views), {})


def missed_service(cluster: Cluster) -> Iterator[Fault]:
    """The first broken link on the way to the service that was asked for."""
    found = missed(cluster)
    if found.get("wrong"):
        hosts = tuple(host for node in found["nodes"] for host in cluster.named(node))
        suspects = cluster.nodes if found.get("anywhere") else hosts
        yield Fault(f"{found['name']}: {found['wrong']}", suspects=suspects, fix=found["fix"])


#: What keeps clients from Services, also from that of the cluster's DNS.
_SERVICES = ("KernelForwards", "PodRoutesExist", "PodNetworkConnects", "KubeadmObjectsExist")

CONDITIONS = (
    Condition(
        "PodRoutesExist",
        "Pods on this node and on others do not reach each other.",
        "restart the pod of flannel on this node (kubectl -n kube-flannel delete pod), which sets it up again",
        broken_ways,
        (*BROKEN_NODE, "SystemPodsRun"),
    ),
    Condition(
        "PodNetworkConnects",
        "Services work for some pods and not for others, and names are found only now and then.",
        "look what drops UDP port 8472 between these nodes, and at the pods of flannel (kubectl -n kube-flannel logs)",
        cut_off,
        (*BROKEN_NODE, "SystemPodsRun", "KernelForwards", "PodRoutesExist", "EtcdMembersConnect"),
    ),
    Condition(
        "PodsReachOthers",
        "Applications on this node fail, although the node itself seems to be well.",
        "look what drops packets that the node passes on (iptables -S FORWARD, nft list ruleset)",
        confined_pods,
        (*BROKEN_NODE, *NODE_SERVICES, *_SERVICES),
    ),
    Condition(
        "DnsAnswers",
        "Pods that find no names do not reach services, and most applications fail.",
        "look at the pods of CoreDNS (kubectl -n kube-system get pods -l k8s-app=kube-dns) and at kube-proxy",
        silent_dns,
        (*BROKEN_NODE, *NODE_SERVICES, *_SERVICES, "DnsHasNoLoop", "ApiAnswers", "NodesAreReady", "PodsStart"),
    ),
    Condition(
        "NameServersAnswer",
        "Pods find no other host by its name, and images may not be found either.",
        "correct forward in the ConfigMap coredns of kube-system, or the name servers of the host in /etc/resolv.conf",
        silent_name_servers,
        (*BROKEN_NODE, *NODE_SERVICES, *_SERVICES, "DnsHasNoLoop", "DnsAnswers"),
    ),
    Condition(
        "PoliciesHold",
        "Pods accept connections that a NetworkPolicy forbids.",
        "install a program that enforces them beside flannel, such as kube-network-policies, or delete them",
        ignored_policies,
    ),
    Condition(
        "ServiceAnswers",
        "You asked for this service with kube_check_service.",
        "follow the way from its name to its pods",
        missed_service,
        (*BROKEN_NODE, *NODE_SERVICES, *_SERVICES, "ApiAnswers", "ControllersWork", "DnsAnswers", "NodesAreReady"),
    ),
)
