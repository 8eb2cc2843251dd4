# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of pod connectivity: the pod network, DNS, NetworkPolicies, and the Service in kube_check_service."""

from collections.abc import Iterator
from itertools import chain

from ...module_utils._api.service_path import Diagnosis
from ...module_utils._facts.health_model import Overlay
from ...module_utils._host.dns import NO_RESPONSE
from ...module_utils._kubeadm.cluster_objects import COREDNS
from ...module_utils._network.overlay import FIX
from .machines import NODE_CAUSES, NODE_SERVICES
from .model import ERROR, WARNING, Cluster, Condition, Fault, common_hosts


def _overlays(cluster: Cluster) -> tuple[dict[str, Overlay], dict[str, str]]:
    """The flannel state of each node, and the node of each flannel address."""
    overlays = {host: facts.overlay for host, facts in cluster.facts_of(cluster.nodes) if facts.overlay}
    return overlays, {overlay["address"]: host for host, overlay in overlays.items() if overlay["address"]}


def missing_routes(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that cannot route to other nodes' pods, because an interface is down or a route is missing."""
    overlays, peers = _overlays(cluster)
    # An unmanaged flannel may have a backend without a tunnel.
    has_tunnel = cluster.inventory is not None and cluster.inventory.text("kube_network_plugin") == "flannel"
    has_tunnel = has_tunnel and any(view.unmanaged_cni is None for view in cluster.views.values())
    for host, overlay in overlays.items():
        unrouted = [peer for address, peer in peers.items() if address not in (overlay["address"], *overlay["routes"])]
        if overlay["down"]:
            yield Fault(f"the pod network interface {', '.join(overlay['down'])} is down", (host,))
        elif not overlay["address"] and (peers or (has_tunnel and overlay["has_lease"])):
            yield Fault("the pod network interface is missing on this node", (host,))
        elif unrouted:
            yield Fault(f"there is no route to the pods of {', '.join(unrouted)}", (host,))


def broken_overlay(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that cannot exchange pod traffic. Peers without facts (down, or not in the inventory) are skipped."""
    overlays, peers = _overlays(cluster)
    if links := [{host, peers[ip]} for host, one in overlays.items() for ip in one["unreachable"] if ip in peers]:
        detail = "no packets get through flannel.1"
        yield Fault("pods cannot reach pods on other nodes", common_hosts(cluster, links), detail=detail)
    # A host firewall may admit only ping to a tunnel address, so those probes count only if DNS queries are lost too.
    links = [{host, *cluster.host_of(node)} for host, view in cluster.views.items() for node in view.only_ping or ()]
    tunnels = {host: [{host, peers[ip]} for ip in one["only_ping"] if ip in peers] for host, one in overlays.items()}
    if links or any(found and cluster.facts[host].dns_error == NO_RESPONSE for host, found in tunnels.items()):
        hosts = common_hosts(cluster, [*links, *chain.from_iterable(tunnels.values())])
        yield Fault("ping passes between pods on different nodes, but TCP or UDP does not", hosts)
    if links := [{host, peers[ip]} for host, one in overlays.items() for ip in one["mtu_too_large"] if ip in peers]:
        detail = "the MTU of flannel.1 is too large for the underlying network"
        yield Fault(
            "large packets between pods are lost",
            common_hosts(cluster, links),
            detail=detail,
            fix="correct the MTU of the network between these nodes, or lower kube_network_mtu",
        )


def isolated_pods(cluster: Cluster) -> Iterator[Fault]:
    """Nodes on which a new pod gets no network, or cannot reach what the node itself reaches."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if not (pod := facts.pod):
            continue
        unreachable_peers = set(pod.unreachable).difference(facts.overlay["unreachable"] if facts.overlay else ())
        failures = {"the cluster DNS": pod.dns_error and facts.dns_error == "", "other nodes": unreachable_peers}
        if pod.error:
            fix = "check /etc/cni/net.d and the CNI pods (kubectl get pods -A -o wide)"
            yield Fault("network setup fails for new pods", (host,), detail=pod.error, fix=fix)
        elif targets := " and ".join(name for name, failed in failures.items() if failed):
            # Each DNS query may go to a different CoreDNS pod, so the cause may be on any node.
            suspects = () if unreachable_peers else cluster.nodes
            message = f"pods cannot reach {targets}, although the node can"
            yield Fault(message, (host,), detail=pod.dns_error, suspects=suspects)


def failing_dns(cluster: Cluster) -> Iterator[Fault]:
    """Nodes on which the cluster DNS does not respond, and missing CoreDNS replicas."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if facts.dns_error:
            yield Fault("the cluster DNS does not respond", (host,), detail=facts.dns_error, suspects=cluster.hosts)
    for message in cluster.objects.coredns_problems if COREDNS not in cluster.disabled_addons else ():
        yield Fault(message, state=WARNING, suspects=cluster.hosts)


def unenforced_policies(cluster: Cluster) -> Iterator[Fault]:
    """NetworkPolicies that nothing in the cluster enforces."""
    if name := next((view.unenforced_policy for view in cluster.views.values() if view.unenforced_policy), ""):
        is_wanted = cluster.inventory is not None and cluster.inventory.flag("kube_network_policies")
        yield Fault(f"the pod network ignores NetworkPolicies, such as {name}", state=ERROR if is_wanted else WARNING)


def failing_name_servers(cluster: Cluster) -> Iterator[Fault]:
    """Upstream name servers that do not respond to CoreDNS or to a host. New pods inherit the host's servers."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if not (dns := facts.external_dns):
            continue
        if dns.failing_servers:
            yield Fault(f"the host's name server {', '.join(dns.failing_servers)} does not respond", (host,), WARNING)
        elif dns.cluster_dns_error and dns.working_servers and facts.dns_error == "":
            message = "CoreDNS resolves cluster names, but not external names"
            yield Fault(message, detail=dns.cluster_dns_error, suspects=cluster.nodes)


def service_diagnosis(cluster: Cluster) -> Diagnosis:
    """The diagnosis of the Service in kube_check_service; empty if there is none."""
    return next((view.service for view in cluster.views.values() if view.service), Diagnosis())


def broken_service(cluster: Cluster) -> Iterator[Fault]:
    """The first failing step between the DNS name of the Service in kube_check_service and its pods."""
    service = service_diagnosis(cluster)
    if service.get("error"):
        hosts = tuple(host for node in service["nodes"] for host in cluster.host_of(node))
        suspects = cluster.nodes if service.get("anywhere") else hosts
        yield Fault(f"{service['name']}: {service['error']}", suspects=suspects, fix=service["fix"])


#: Conditions whose failure makes Services unreachable, including the cluster DNS.
_DATA_PLANE = ("KernelForwards", "PodRoutesExist", "PodNetworkConnects", "KubeadmObjectsExist")

CONDITIONS = (
    Condition(
        "PodRoutesExist",
        "Pods on this node cannot communicate with pods on other nodes.",
        "delete the flannel pod on this node (kubectl get pods -A -l app=flannel -o wide) to recreate the routes",
        missing_routes,
        (*NODE_CAUSES, *NODE_SERVICES),
    ),
    Condition(
        "PodNetworkConnects",
        "Services work only for some pods, and DNS lookups fail intermittently.",
        FIX,
        broken_overlay,
        (*NODE_CAUSES, "SystemPodsRun", "KernelForwards", "PodRoutesExist", "EtcdMembersConnect"),
    ),
    Condition(
        "PodsReachOthers",  # pods can reach the cluster DNS and other nodes
        "Applications on this node fail, although the node itself appears healthy.",
        "check what drops forwarded packets (iptables -S FORWARD, nft list ruleset)",
        isolated_pods,
        (*NODE_CAUSES, *NODE_SERVICES, *_DATA_PLANE),
    ),
    Condition(
        "DnsAnswers",
        "Pods cannot resolve Service names, so most applications fail.",
        "check the CoreDNS pods (kubectl -n kube-system get pods -l k8s-app=kube-dns) and kube-proxy",
        failing_dns,
        (*NODE_CAUSES, *NODE_SERVICES, *_DATA_PLANE, "DnsHasNoLoop", "ApiAnswers", "NodesAreReady", "PodsStart"),
    ),
    Condition(
        "NameServersAnswer",
        "Pods cannot resolve external names, and image pulls may fail.",
        "correct the name servers in the host's /etc/resolv.conf or in the forward plugin of CoreDNS's Corefile",
        failing_name_servers,
        (*NODE_CAUSES, *NODE_SERVICES, *_DATA_PLANE, "DnsHasNoLoop", "DnsAnswers"),
    ),
    Condition(
        "PoliciesHold",  # NetworkPolicies are enforced
        "Pods accept connections that a NetworkPolicy forbids.",
        "review the policies, set kube_network_plugin: flannel and kube_network_policies: true, and run cluster.yml",
        unenforced_policies,
    ),
    Condition(
        "ServiceAnswers",
        "Clients cannot reach the Service in kube_check_service.",
        "check the Service's DNS name, selector, endpoints and pods",
        broken_service,
        (*NODE_CAUSES, *NODE_SERVICES, *_DATA_PLANE, "ApiAnswers", "ControllersWork", "DnsAnswers", "NodesAreReady"),
    ),
)
