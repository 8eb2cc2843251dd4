# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The user's static pods that assign the API endpoint's virtual IP, such as kube-vip or keepalived."""

from __future__ import annotations

import contextlib
import errno
import ipaddress
import re
import socket
import time
from collections.abc import Callable, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from .._components.static_pods import CriContainer
from .._core import paths
from .._core.addresses import join_host_port
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import warn
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._host import network
from .._kubeadm import disk_facts
from .._kubeadm.control_plane_files import MAX_BYTES
from .._network.balancer_files import KEEPALIVED
from .._pki import kubeconfigs
from . import discovery, pods, transfer

#: By default, kube-vip's standbys try to acquire the released Lease at most 4.4 s apart.
TAKEOVER_SECONDS = 6.0
#: The restarted container may acquire the Lease again. After a second stop, the kubelet backs off for ten seconds.
ATTEMPTS = 2
RESTART_SECONDS = 60.0
CONNECT_SECONDS = 10.0  # the kernel gives up ARP after three seconds

_MANAGES_ADDRESSES = re.compile(r"\bNET_ADMIN\b|\bprivileged\W+true")


class Endpoint(NamedTuple):
    host: str
    port: int

    @classmethod
    def parse(cls, url: str) -> Endpoint:
        parts = urlsplit(url)
        return cls(parts.hostname or "", parts.port or 443)

    @classmethod
    def of_host(cls, disk: Disk) -> Endpoint:
        return cls.parse(kubeconfigs.server(disk.read(paths.ADMIN_CONF) or disk.read(paths.KUBELET_CONF)))

    def is_named_in(self, texts: Sequence[str]) -> bool:
        if not self.host:
            return False
        return transfer.mentions(texts, self.host) or any(transfer.mentions(texts, one) for one in self.addresses())

    def addresses(self) -> list[str]:
        return network.resolve(self.host)


def serving_pods(runner: Runner, disk: Disk) -> list[pods.StaticPod]:
    """The pods that may change the host's addresses, and whose manifest or configuration names the endpoint."""
    endpoint = Endpoint.of_host(disk)
    capable = (
        pods.read(runner, disk, one) for one in pods.manifests(disk) if _MANAGES_ADDRESSES.search(disk.read(one))
    )

    def texts(pod: pods.StaticPod) -> list[str]:
        return [disk.tail(path, MAX_BYTES) for path in (pod.manifest, *discovery.of_pod(disk, pod)[0])]

    return [pod for pod in capable if pod.name and endpoint.is_named_in(texts(pod))]


def running_pods(runner: Runner, disk: Disk) -> list[str]:
    """The names of the `serving_pods` that could take the address over now."""
    serving = serving_pods(runner, disk)
    try:
        return [pod.name for pod in serving if pods.containers(runner, disk, pod)]
    except QuorumError:  # an adoption may have yet to install crictl
        return [pod.name for pod in serving]


def held(runner: Runner, disk: Disk) -> list[network.Address]:
    """The endpoint's addresses that one of the `serving_pods` has assigned to this host."""
    if not serving_pods(runner, disk):
        return []
    api = disk_facts.read(disk).api
    candidates, assigned = set(Endpoint.of_host(disk).addresses()) - {api[0] if api else ""}, network.addresses(runner)

    def is_virtual(one: network.Address) -> bool:
        subnet = ipaddress.ip_network(f"{one['address']}/{one['prefix']}", strict=False)
        return subnet.num_addresses == 1 or sum(ipaddress.ip_address(it["address"]) in subnet for it in assigned) > 1

    return [one for one in assigned if one["address"] in candidates and is_virtual(one)]


def move(
    runner: Runner,
    disk: Disk,
    api_problem: Callable[[str], str],
    sleep: Callable[[float], None] = time.sleep,
    clock: Callable[[], float] = time.time,
) -> None:
    """Have another host take the `held` addresses over. If none does, warn once the local pods run again."""
    addresses = [one["address"] for one in held(runner, disk)]
    if not addresses:
        return
    serving, endpoint = serving_pods(runner, disk), join_host_port(addresses[0], Endpoint.of_host(disk).port)

    def problems() -> list[str]:
        problem = api_problem(endpoint)  # it waits for any holder, which may be this host again
        is_here = any(one["address"] in addresses for one in network.addresses(runner))
        return ["it is still on this host"] if is_here else [problem] if problem else []

    stopped: list[list[CriContainer]] = [[] for _pod in serving]
    failure = ""
    for _attempt in range(ATTEMPTS):
        stopped = [[*before, *pods.stop(runner, disk, pod)] for pod, before in zip(serving, stopped)]
        try:
            wait_until(problems, list, TAKEOVER_SECONDS, "E2805", "", 0.25, clock, sleep)
        except QuorumError as error:
            failure = error.problem
        else:
            return
    for pod, containers in zip(serving, stopped):
        if containers:
            pods.wait_restarted(runner, disk, pod, containers, RESTART_SECONDS, sleep, clock)
    warn(
        f"W2809 no other host took {endpoint} over, so the API may be unavailable while this one restarts "
        f"({failure}). Fix: read the log of the static pod {serving[0].name} on the other control plane nodes"
    )


def release(runner: Runner, disk: Disk) -> None:
    """Stop the pods of a stopped kubelet, and delete an address that they leave behind, as they do when killed."""
    if not held(runner, disk):
        return
    with contextlib.suppress(QuorumError):  # a broken runtime must not prevent a reset
        for pod in serving_pods(runner, disk):
            pods.stop(runner, disk, pod)
    for one in held(runner, disk):
        if one["address"] != network.ssh_address(disk):
            argv = ["ip", "address", "delete", f"{one['address']}/{one['prefix']}", "dev", one["interface"]]
            run_checked(runner, argv, "E2127", "delete the address by hand, then run again")


def obsolete_manifests(source: transfer.Export, endpoint: Endpoint) -> list[str]:
    """The saved pods that would claim another address than `endpoint`, which may now belong to another cluster."""
    if endpoint.host and {endpoint.host, *endpoint.addresses()}.intersection(source.endpoint):
        return []
    return [
        manifest
        for manifest, needed in source.needs.items()
        if _MANAGES_ADDRESSES.search(source.files.get(manifest, ""))
        and any(
            transfer.mentions([source.files.get(path, "") for path in (manifest, *needed)], one)
            for one in source.endpoint
        )
    ]


def require_server(disk: Disk, endpoint: Endpoint, plan: transfer.Plan) -> None:
    """Raise QuorumError if no machine has the endpoint's address, and nothing on this host would assign it."""
    if endpoint.is_named_in([*map(disk.read, (KEEPALIVED, *pods.manifests(disk))), *plan.files.values()]):
        return
    try:
        socket.create_connection(endpoint, CONNECT_SECONDS).close()
    except OSError as error:  # a load balancer without backends may refuse or drop the connection
        if error.errno in (errno.EHOSTUNREACH, errno.ENETUNREACH):
            cause = "; ".join(plan.problems) or "neither this host nor the backup has a static pod for it"
            raise QuorumError(
                "E2372",
                f"nothing would serve the API endpoint {join_host_port(*endpoint)}, which is unreachable: {cause}",
                f"start its load balancer, or put its static pod, such as kube-vip.yaml, into {paths.MANIFESTS} on "
                "every control plane node. Then run again",
            ) from error
