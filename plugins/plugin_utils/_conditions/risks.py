# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Known risks of a cluster that works. They do not change the verdict, and an unknown fact is no risk."""

from collections.abc import Callable, Collection, Iterator
from functools import partial
from typing import NamedTuple, TypedDict

from ...module_utils._core import log_lines, versions
from ...module_utils._core.paths import API_SERVER
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.control_plane_files import ENCRYPTION_FLAG
from .._checks.etcd import VULNERABLE
from .._inventory.model import Inventory
from .._inventory.variables import HOST_PROTECTIONS
from .control_plane import voting_members
from .model import Cluster, abridged


class Risk(NamedTuple):
    """`seen` describes the risk if the cluster has it, and is otherwise ""."""

    name: str
    fix: str
    seen: Callable[[Cluster], str]


class Found(TypedDict):
    name: str
    seen: str
    fix: str


def find(cluster: Cluster, accepted: Collection[str]) -> list[Found]:
    first = "run adopt.yml, then " if cluster.kubespray else ""
    seen = ((one, log_lines.printable(one.seen(cluster))) for one in RISKS if one.name not in accepted)
    return [Found(name=one.name, seen=text, fix=first + one.fix) for one, text in seen if text]


def ends_of_life(cluster: Cluster) -> Iterator[tuple[str, versions.Release]]:
    """The minor versions that the nodes run, oldest first."""
    running = sorted(filter(None, (versions.parse(node["version"]) for node in cluster.objects.nodes)))
    lines = dict.fromkeys(version.line for version in running)
    return ((line, versions.RELEASES[line]) for line in lines if line in versions.RELEASES)


def _unmaintained(cluster: Cluster) -> str:
    ended = ((line, one.end_of_life) for line, one in ends_of_life(cluster) if one.end_of_life < cluster.today)
    return next((f"Kubernetes {line} has had no security fixes since {day}" for line, day in ended), "")


def _vulnerable_etcd(cluster: Cluster) -> str:
    running = sorted(filter(None, (versions.parse(one["version"] or "") for one in voting_members(cluster))))
    floors = ((one, versions.ETCD_SECURITY_FLOORS.get(one.line, one)) for one in running)
    return next((f"etcd {one} {VULNERABLE}, until {floor}" for one, floor in floors if one < floor), "")


def _ingress_nginx(cluster: Cluster) -> str:
    names = sorted({name for view in cluster.views.values() for name in view.ingress_nginx or ()})
    return f"ingress-nginx has had no security fixes since March 2026: {abridged(names)}" if names else ""


def _lacks_flag(flags: Collection[str], message: str, cluster: Cluster) -> str:
    pods = ((host, (view.static_pods or {}).get(API_SERVER)) for host, view in cluster.views.items())
    hosts = [host for host, pod in pods if pod and not any(drift.flag_value(pod.settings, flag) for flag in flags)]
    return f"{abridged(hosts)}: {message}" if hosts else ""


def _no_copy(cluster: Cluster) -> str:
    """backup.yml fails unless it has stored a copy outside the cluster, so any backup counts."""
    servers = [one for _host, one in cluster.facts_of(cluster.control_planes)]
    is_known = all(one.backup == {} and "upload" not in one.failed for one in servers)
    has_upload = any(one.upload and (one.upload["last"] or one.upload["error"]) for one in servers)
    is_missing = servers and len(servers) == len(cluster.control_planes) and is_known and not has_upload
    return "no backup exists outside the cluster" if is_missing else ""


def _no_snapshots(cluster: Cluster) -> str:
    hosts = (*cluster.control_planes, *cluster.etcd_hosts)
    lacking = [host for host, one in cluster.facts_of(hosts) if one.snapshots == {}]
    return "no etcd snapshots are scheduled" if hosts and len(lacking) == len(hosts) else ""


def _no_renewal(cluster: Cluster) -> str:
    hosts = [host for host, one in cluster.facts_of(cluster.control_planes) if one.renews is False]
    return f"{abridged(hosts)}: no timer renews the certificates" if hosts else ""


def _no_policies(cluster: Cluster) -> str:
    inventory = cluster.inventory or Inventory({}, {})
    is_off = inventory.text("kube_network_plugin") == "flannel" and not inventory.flag("kube_network_policies")
    return "NetworkPolicies are not enforced" if is_off else ""


def _unprotected_hosts(cluster: Cluster) -> str:
    inventory = cluster.inventory or Inventory({}, {})
    off = {
        host: set(HOST_PROTECTIONS) - set(inventory.strings("kube_host_protections", host)) for host in cluster.nodes
    }
    hosts, names = [host for host in off if off[host]], sorted(set[str]().union(*off.values()))
    return f"{abridged(hosts)}: protections are turned off: {', '.join(names)}" if hosts else ""


def _turn_on(variable: str) -> str:
    return f"set {variable}: true, then run cluster.yml"


RISKS = (
    Risk("BackupIsOffSite", "run backup.yml, or set kube_backup_repository", _no_copy),
    Risk("SnapshotsAreScheduled", "unset kube_etcd_snapshot_schedule, then run cluster.yml", _no_snapshots),
    Risk("RenewalIsScheduled", "unset kube_renew_schedule, then run cluster.yml", _no_renewal),
    Risk("KubernetesIsMaintained", "raise kube_version, then run upgrade.yml", _unmaintained),
    Risk("EtcdIsPatched", "run upgrade.yml, whose warning W0611 names the setting if one is needed", _vulnerable_etcd),
    Risk("IngressIsMaintained", "migrate to another controller, such as the add-on gateway", _ingress_nginx),
    Risk(
        "SecretsAreEncrypted",
        _turn_on("kube_encrypt_secrets"),
        partial(_lacks_flag, [ENCRYPTION_FLAG], "Secrets are not encrypted at rest"),
    ),
    Risk(
        "ApiIsAudited",
        _turn_on("kube_audit"),
        partial(_lacks_flag, ["audit-log-path", "audit-webhook-config-file"], "the API server writes no audit log"),
    ),
    Risk(
        "KubeletsAreVerified",
        _turn_on("kube_verify_kubelets"),
        partial(_lacks_flag, ["kubelet-certificate-authority"], "the API server does not verify the kubelets"),
    ),
    Risk("PoliciesAreOn", _turn_on("kube_network_policies"), _no_policies),
    Risk("HostsAreProtected", "unset kube_host_protections, then run cluster.yml", _unprotected_hosts),
)
NAMES = tuple(one.name for one in RISKS)
