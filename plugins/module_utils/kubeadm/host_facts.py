# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""All facts of one host. Independent questions are asked at the same time."""

from __future__ import annotations

import socket
import time
from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from typing import Any

from ..api.direct import DirectKubectl
from ..api.kubectl import Kubectl
from ..core import long_command, paths
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner
from ..core.threads import parallel
from ..etcd import data_directory, lost_data
from ..host import balancer_files, haproxy, images, network, packet_filter, system, theirs
from . import (
    cluster_facts,
    cluster_objects,
    config_facts,
    disk_facts,
    host_state,
    kubeconfigs,
    kubelet_certificates,
    kubelet_environment,
    network_facts,
    running_cluster,
    tokens,
)
from .disk_facts import OnDisk

# Short, so that a silent name server does not delay the other facts.
RESOLVE_SECONDS = 6.0
COMMAND_SECONDS = 60.0
# Shorter, so that a query that hangs is reported by name before the facts as a whole time out.
QUERY_SECONDS = 50.0


def host(runner: Runner, disk: Disk, params: Json) -> Json:
    """The facts that kubeadm_info returns; QuorumError if the state of kubeadm cannot be determined."""
    jobs: dict[str, Callable[[], Any]] = {
        "machine": lambda: system.machine(disk),
        "os": lambda: system.operating_system(disk),
        "addresses": lambda: network.addresses(runner),
        "router_interfaces": lambda: network.router_interfaces(disk),
        "resolvers": lambda: network.resolvers(disk),
        "resolver_file": lambda: network.resolver_file(runner),
        "resolver_files": lambda: network.resolver_files(disk, params["resolver_file"]),
        "resolved": lambda: resolved(params["resolve"]),
        "ports": lambda: network.listening(runner, disk, params["ports"]),
        "packet_filter": lambda: {} if disk.filled(paths.KUBELET_CONFIG) else packet_filter.chains(runner),
        "disk": lambda: system.disk_space(params["paths"], disk),
        "unmounted": lambda: system.unmounted(disk),
        "packages": lambda: system.packages(runner),
        "images": lambda: images.present(runner) if disk.exists(images.CONTAINERD) else [],
        "versions": lambda: system.versions(runner),
        "running": lambda: running(runner),
        "kubernetes": lambda: kubernetes(runner, disk, params),
        "configuration": lambda: configuration(runner, disk),
        "etcd_data": lambda: data_directory.facts(disk),
        "kubelet_extra_args": lambda: kubelet_environment.words(disk.read(kubelet_environment.PATH)),
        "snapshot_timer": lambda: disk.exists(paths.SNAPSHOT_TIMER),
        "tools": lambda: disk.exists(paths.TOOLS),
        "kubelet_certificates": lambda: disk.exists(kubelet_certificates.SERVICE),
        "load_balancer": lambda: {**balancer_files.read(disk), "drained": haproxy.drained(disk.path(haproxy.SOCKET))},
        "theirs": lambda: theirs.read(disk),
    }
    found, failed, _late = parallel(jobs, COMMAND_SECONDS + params["api_timeout"])
    if "kubernetes" in failed:  # must not be taken for a new host
        raise QuorumError(
            "E2103",
            f"the state of kubeadm on this host could not be determined: {failed['kubernetes']}",
            "check that its disk and systemd work, and run again",
        )
    facts: Json = {"hostname": socket.gethostname(), "epoch": time.time(), **(found.pop("machine") or {})}
    facts.update(found.pop("kubernetes"))
    facts.update(found, failed=failed)
    return facts


def resolved(names: Sequence[str]) -> dict[str, list[str]]:
    """The addresses of each name, resolved at the same time."""

    def job(name: str) -> Callable[[], list[str]]:
        return lambda: network.resolve(name)

    found = parallel({name: job(name) for name in names}, RESOLVE_SECONDS).results
    return {name: addresses or [] for name, addresses in found.items()}


def running(runner: Runner) -> list[str]:
    """Long commands of this collection that are running now."""
    return [long_command.UNIT] if long_command.unit_runs(runner) else []


def kubernetes(runner: Runner, disk: Disk, params: Json) -> Json:
    """The state of this host, and on a control plane what its API server says about the cluster."""
    on_disk = disk_facts.read(disk)
    current = host_state.classify(on_disk.seen)
    cluster = None
    if on_disk.api and paths.ADMIN_CONF in on_disk.seen.files:
        patience = params["api_timeout"] if current.state == host_state.COMPLETE and kubelet_runs(runner) else 0
        cluster = ask_cluster(runner, disk, on_disk, patience)
        current = host_state.classify(with_cluster(on_disk, cluster, params["node_name"]))
    return {"kubeadm": kubeadm_facts(on_disk, current, params["node_name"]), "cluster": cluster}


def configuration(runner: Runner, disk: Disk) -> Json | None:
    """What this host runs with; None if the kubelet is not configured."""
    if not disk.filled(paths.KUBELET_CONFIG):
        return None
    return asdict(config_facts.running(Kubectl(runner, paths.KUBELET_CONF), disk))


def state_now(runner: Runner, disk: Disk, on_disk: OnDisk, node: str) -> host_state.State:
    """The current state of this host. The cluster is asked only if no file is missing."""
    current = host_state.classify(on_disk.seen)
    if current.state != host_state.COMPLETE and not current.leftovers:
        return current
    if on_disk.api:
        return host_state.classify(with_cluster(on_disk, ask_cluster(runner, disk, on_disk, 0), node))
    exists = cluster_facts.own_node_exists(runner, on_disk.node_name or node)
    return host_state.classify(replace(on_disk.seen, node_exists=exists))


def kubeadm_facts(on_disk: OnDisk, current: host_state.State, node: str) -> Json:
    """The `kubeadm` part of the facts."""
    return {
        "state": current.state,
        "role": current.role,
        "reasons": list(current.reasons),
        "leftovers": list(current.leftovers),
        "data_loss": current.data_loss,
        "ca_sha256": on_disk.ca_sha256,
        "node_name": on_disk.node_name or node,
        "server": on_disk.server,
        "cri_socket": on_disk.cri_socket,
        "manifests": list(on_disk.seen.manifests),
        "unknown_manifests": list(host_state.unknown_manifests(on_disk.seen.manifests)),
    }


def ask_cluster(runner: Runner, disk: Disk, on_disk: OnDisk, patience: float) -> Json:
    """Ask this host's API server and etcd; wait up to `patience` seconds for an API server that is starting."""
    api = on_disk.api or ("", "")
    ca_path = disk.path(paths.CA_CERTIFICATE)
    kubectl = cluster_facts.local_kubectl(runner, api, kind=DirectKubectl)
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    ready: dict[str, Callable[[], Any]] = {
        "ready": lambda: cluster_facts.await_api(lambda: cluster_facts.readyz(*api, ca_path), patience)
    }
    jobs: dict[str, Callable[[], Any]] = {
        "etcd": lambda: cluster_facts.etcd(manifest),
        "uid": lambda: cluster_facts.uid(manifest),
    }
    # etcd may start together with the API server. Without patience nobody waits for either, so both are asked at once.
    answers, failed, _late = parallel(ready if patience else {**ready, **jobs}, COMMAND_SECONDS + patience)
    if answers["ready"]:
        jobs["nodes"] = lambda: cluster_facts.node_list(kubectl)
        jobs["configuration"] = lambda: config_facts.kept(kubectl)
        jobs["objects"] = lambda: cluster_objects.missing(kubectl)
        jobs["network"] = lambda: network_facts.read(kubectl)
        jobs["flannel"] = lambda: cluster_facts.flannel(kubectl)
        jobs["tokens"] = lambda: tokens.ours(kubectl)
    rest = parallel({name: job for name, job in jobs.items() if name not in answers}, QUERY_SECONDS)
    answers |= rest.results
    kept = answers.get("configuration")
    return {
        "api_ready": bool(answers["ready"]),
        "failed": failed | rest.failed,
        "missing": answers.get("objects"),
        "running_configuration": running_cluster.read(disk) if answers["ready"] else None,
        "nodes": answers.get("nodes") or [],
        "cluster_configuration": (kept.cluster or None) if kept else None,
        "kubelet_configuration": (kept.kubelet or None) if kept else None,
        "proxy_configuration": (kept.proxy or None) if kept else None,
        "network": answers.get("network") or {},
        "servers": dict(kept.servers) if kept else {},
        "addons": list(kept.addons) if kept else [],
        "flannel": answers.get("flannel") or {},
        "etcd": answers.get("etcd") or {"members": []},
        "uid": answers.get("uid") or "",
        "tokens": answers.get("tokens"),
        "admin": kubeconfigs.identity(disk.read(paths.ADMIN_CONF)),
    }


def kubelet_runs(runner: Runner) -> bool:
    """Whether the kubelet is active."""
    return runner.run(["systemctl", "is-active", "--quiet", "kubelet.service"], timeout=30).ok


def with_cluster(on_disk: OnDisk, cluster: Json, node: str) -> host_state.Seen:
    """What was seen on disk, with what the cluster says about this host; without an answer nothing is added."""
    name = on_disk.node_name or node
    names = {found["name"] for found in cluster["nodes"]}
    address = on_disk.api[0] if on_disk.api else ""
    loss = on_disk.seen.data_loss
    return replace(
        on_disk.seen,
        # etcd tells the uid only if this member agrees with the others. Then its data is complete again.
        data_loss="" if loss == lost_data.OUTDATED and cluster.get("uid") else loss,
        node_exists=name in names if names and name else None,
        member=cluster_facts.own_member(cluster["etcd"].get("members") or [], name, address),
    )
