# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The conditions that depend directly on a directory, a certificate or a system pod. Its fault explains no others."""

import re
from collections.abc import Iterable

from ...module_utils._core import paths
from .model import CanCause, Cluster

PODS = {"NodesAreReady", "PodsStart", "ApplicationsRun"}
ETCD = {"EtcdRuns", "EtcdDataIsIntact", "EtcdMembersWork", "EtcdMembersConnect", "EtcdHasQuorum", "EtcdIsSaved"}
API = {"ComponentsRun", "ApiServersAreReady", "ApiAnswers", "EndpointAnswers", "AddressIsHeld", "ProbesSucceed"}
SERVICES = {"ContainerdRuns", "KubeletRuns", "HaproxyRuns", "KeepalivedRuns", "SystemPodsRun"}
HOST = {*SERVICES, *PODS, *ETCD, *API, "HostsAreNodes", "ManifestsAreRead", "PodsReachOthers", "KubeletsAnswer"}
#: They work on the root file system too, and what is mounted below them is not theirs. /tmp is only looked up.
SHARED_DIRECTORIES = {"/": HOST, "/run": HOST, "/var/log": HOST, "/tmp": {*PODS, "ProbesSucceed"}}  # noqa: S108 - a key
_CERTIFICATES = {  # by the first prefix that matches
    ("super-admin.conf",): set(),
    ("admin.conf",): {"ProbesSucceed"},
    ("kubelet-server", "apiserver-kubelet", "front-proxy"): {"ApisAreServed", "PodsStart"},
    ("scheduler.conf", "controller-manager.conf"): {"ComponentsRun", "ControllersWork"},
    ("etcd", "apiserver-etcd"): ETCD | API,
    ("apiserver",): API,
    ("kubelet-client",): {"KubeletRuns", "EtcdRuns", *PODS},
    ("",): HOST,
}
_NETWORK_POD = re.compile(r"dns|proxy|vip|cni|network|flannel|calico|canal|cilium|router|weave|antrea|ovn|multus")


def only(conditions: Iterable[str]) -> CanCause:
    names = set(conditions)
    return lambda name, _effect: name in names


def of_directory(cluster: Cluster, host: str, default: str) -> set[str]:
    """`default` is the directory's usual path, which stands for the one that the host uses."""
    if default == paths.ETCD_DATA:
        return {*ETCD, "HostsAreNodes"} if host in (cluster.etcd_hosts or cluster.control_planes) else set()
    return SHARED_DIRECTORIES.get(default, HOST if host in cluster.nodes else set())


def of_certificate(name: str) -> set[str]:
    return next(conditions for prefixes, conditions in _CERTIFICATES.items() if name.startswith(prefixes))


def of_pod(name: str) -> CanCause | None:
    """Everything may depend on the pod network, DNS and the API's proxies. Other pods only provide their Service."""
    return None if _NETWORK_POD.search(name) else only(("PodsStart", "ApisAreServed", "ServiceAnswers"))
