# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Conditions and advice for a cluster that kubespray manages."""

import re
from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._core.paths import API_SERVER
from ...module_utils._distro.kubespray import ADOPTING, MANAGED
from ...module_utils._kubeadm import cluster_objects
from ...module_utils._kubeadm.drift import flag_value
from ...module_utils._pki.kubeconfigs import ENDPOINT
from .._plan.endpoint import split_host_port
from .model import WARNING, Cluster, Condition, Fault

NOTE = "kubespray manages this cluster. To adopt it, start with adopt.yml --check (docs/kubespray.md)."

#: Matches advice that needs an adopted cluster: this collection's variables, and its playbooks that change hosts.
_NEEDS_ADOPTION = re.compile(r"\b(?!check|backup|adopt)\w+\.yml|\bkube_(?!check|backup)")
_FIXES = {
    "HostsAnswer": "start the machine, or check its network and sshd",
    "EtcdHasQuorum": "start the failed members; if their data is lost, use kubespray's recover-control-plane.yml",
    "EtcdMembersWork": "inspect the members with etcdctl; free space with compact, defrag and alarm disarm",
    "EtcdIsSaved": "run backup.yml",
    "CertificatesAreValid": "renew the certificates with kubespray (k8s-certs-renew.sh on the control planes)",
    "ManifestsAreRead": "correct the file in /etc/kubernetes/manifests",
    "SwapIsOff": "run swapoff -a, and remove swap from /etc/fstab",
    "KernelForwards": "set the sysctl to 1, and check what overrides it at boot (sysctl --system)",
    "ConnectionsHaveRoom": "find the source of the connections (conntrack -L), or raise the conntrack limit",
    "DnsHasNoLoop": "set kubespray's upstream_dns_servers to name servers outside the cluster",
    "NodesTakePods": "run kubectl uncordon when the maintenance is done",
    "NoRebootPending": "drain and reboot the hosts one at a time",
    "VersionsAgree": "finish the upgrade with kubespray's upgrade-cluster.yml",
}


def as_observed(cluster: Cluster) -> Cluster:
    """The cluster with its own etcd topology and add-ons, which a kubespray inventory states in other variables."""
    return replace(
        cluster,
        etcd_hosts=tuple(host for host in cluster.etcd_hosts if not cluster.has_etcd_pod(host)),
        load_balancers=(),  # they are set up during the adoption
        vip="",
        disabled_addons=(
            cluster_objects.COREDNS,
            *cluster_objects.disabled_addon_phases(cluster.stored_config.cluster),
        ),
        unmanaged_network=True,
    )


def fix(cluster: Cluster, condition: Condition, fault: Fault) -> str:
    """The fault's fix, or a replacement if it cannot be followed before the adoption."""
    if not cluster.kubespray or not _NEEDS_ADOPTION.search(fault.fix or condition.fix):
        return fault.fix
    advice = _FIXES.get(condition.name, "correct it with kubespray, which manages this cluster")
    # kubespray must not run again once the adoption has begun.
    return (
        "finish the adoption with adopt.yml first"
        if cluster.kubespray == ADOPTING and "kubespray" in advice
        else advice
    )


def unfinished_adoption(cluster: Cluster) -> Iterator[Fault]:
    if cluster.kubespray == ADOPTING:
        yield Fault("the adoption from kubespray is unfinished", state=WARNING, harmless=True)


def single_endpoint(cluster: Cluster) -> Iterator[Fault]:
    """An endpoint that is one of several control planes. For other clusters, a preflight check reports it."""
    endpoint = str(cluster.stored_config.cluster.get(ENDPOINT) or "")
    if cluster.kubespray != MANAGED or not endpoint or len(cluster.control_planes) < 2:
        return
    address = split_host_port(endpoint)[0]
    for host, facts in cluster.facts_of(cluster.control_planes):
        # The advertised address rules out a virtual IP that this host holds at the moment.
        flags = facts.configuration.components.get(API_SERVER, ()) if facts.configuration else ()
        if address in (host, flag_value(flags, "advertise-address")):
            yield Fault(f"the API endpoint {endpoint} is a single control plane", (host,), WARNING, harmless=True)


CONDITIONS = (
    Condition(
        "AdoptionFinished",
        "Until the adoption ends, playbooks that reconfigure the cluster are refused, and kubespray must not run.",
        "run adopt.yml again",
        unfinished_adoption,
    ),
    Condition(
        "EndpointIsRedundant",
        "While this control plane is down, admin.conf does not work and no node can join.",
        "run adopt.yml --check: the adoption moves a kubespray cluster to a highly available endpoint",
        single_endpoint,
    ),
)
