# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restarts one of kubespray's etcd members as kubeadm's static pod, or as this collection's service.

It keeps its data, ID, peer URL and CA, so the membership never changes. etcd publishes its new name by itself.
"""

from __future__ import annotations

import contextlib
import os

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .._etcd import data_guard
from .._etcd.client import Credentials, HttpGateway
from .._etcd.members import ClusterView, disagreements
from .._etcd.membership import Membership, prepare_pod_stop
from .._kubeadm import drift, pod_manifest
from . import layout
from .machine import Machine
from .transaction import original, write

#: Where the etcd role writes its unit, while kubespray's is still in place.
STAGED_UNIT = f"{layout.STATE}/etcd.service"
_START_SECONDS = 60
_CERTIFICATES = ("etcd-server", "etcd-peer", "etcd-healthcheck-client", "apiserver-etcd-client")


class Member:
    """This host's member, reached with kubespray's certificate."""

    def __init__(self, machine: Machine, environment: str = layout.ETCD_ENVIRONMENT) -> None:
        self._machine = machine
        self.flags = flags = layout.etcd_flags(machine.disk.read(environment))
        self._peer_url = flags["initial-advertise-peer-urls"]
        gateway = HttpGateway(Credentials(flags["trusted-ca-file"], flags["cert-file"], flags["key-file"]))
        self._cluster = Membership(gateway, flags["advertise-client-urls"].split(","), machine.timeout)

    def await_health(self) -> None:
        self._machine.wait(lambda: disagreements(self._cluster.observe()))

    def await_own_health(self, timeout: float) -> None:
        """Only this may cause a rollback. If another member has failed meanwhile, etcd cannot do without this one."""

        def problems(view: ClusterView) -> list[str]:
            own = view.find(self._peer_url)
            return [] if own and own.responds else [f"the etcd member is unhealthy: {own.error if own else view.error}"]

        wait_until(self._cluster.observe, problems, timeout, "E2970")

    def prepare_stop(self) -> int:
        """Wait until etcd can do without this member, and move the leadership away. Return the number of members."""
        self.await_health()
        self._cluster.wait_until_restart_is_safe(self._peer_url)
        return len(self._cluster.follow(self._peer_url).view.members)


def copy_authority(disk: Disk, directory: str, with_key: bool) -> None:
    """Copy etcd's CA to where new certificates are issued, so that old and new members trust each other."""
    write(disk, f"{directory}/ca.crt", disk.read(layout.ETCD_CA))
    if with_key:
        write(disk, f"{directory}/ca.key", disk.read(layout.ETCD_CA_KEY), 0o600)


def regenerate(machine: Machine, desired: drift.Configuration, image_tag: str) -> None:
    """Give a member that kubespray deployed with kubeadm the new paths and image."""
    prepare_pod_stop(pod_manifest.flags(machine.disk.read(data_guard.MANIFEST)), machine.timeout)
    machine.kubeadm.change(drift.ETCD, drift.with_etcd_tag(desired, image_tag))


def to_static_pod(machine: Machine, desired: drift.Configuration, image_tag: str) -> None:
    disk, member = machine.disk, Member(machine)
    copy_authority(disk, paths.STACKED_ETCD_PKI, with_key=True)
    for name in _CERTIFICATES:
        machine.kubeadm.run_phase(["certs", name], desired)
    data_guard.protect(disk)
    manifest = machine.kubeadm.manifest(drift.ETCD, drift.with_etcd_tag(desired, image_tag))
    is_alone = member.prepare_stop() == 1
    removed = (layout.ETCD_UNIT, layout.ETCD_ENVIRONMENT)
    with machine.changing(layout.ETCD, [*removed, data_guard.MANIFEST], roll_back):
        machine.run("systemctl", "disable", "--now", "etcd")
        for path in removed:
            disk.remove(path)
        write(disk, data_guard.MANIFEST, manifest, 0o600)
        if is_alone:
            machine.containers.stop_api_server_for(drift.ETCD)
        machine.run("systemctl", "daemon-reload")
        machine.verifier.static_pod(drift.ETCD)
        member.await_own_health(machine.timeout)
    member.await_health()


def to_service(machine: Machine) -> None:
    """kubespray runs etcd as root, which can still use the data after a rollback."""
    disk, member = machine.disk, Member(machine)
    member.prepare_stop()
    with machine.changing(layout.ETCD, [layout.ETCD_UNIT, layout.ETCD_ENVIRONMENT], roll_back):
        machine.run("systemctl", "stop", "etcd")
        machine.run("chown", "--recursive", "etcd:etcd", os.path.realpath(disk.path(member.flags["data-dir"])))
        write(disk, layout.ETCD_UNIT, disk.read(STAGED_UNIT))
        disk.remove(layout.ETCD_ENVIRONMENT)
        machine.restart("etcd")
        member.await_own_health(machine.timeout)
    member.await_health()


def roll_back(machine: Machine) -> None:
    """Return to kubespray's service, on the same data. Two processes cannot use it at once: etcd locks it."""
    disk = machine.disk
    is_replaced = disk.read(layout.ETCD_UNIT) != disk.read(original(layout.ETCD_UNIT))
    machine.transaction.restore()
    if disk.exists(paths.API_SERVER_MANIFEST):
        machine.containers.stop([drift.ETCD], 30)
    machine.restart("etcd", verb="restart" if is_replaced else "start")
    Member(machine).await_own_health(machine.timeout)


def resume(machine: Machine) -> None:
    """After an interruption, keep a new member that works. A needless restart could cost etcd its quorum."""
    if not machine.disk.exists(layout.ETCD_ENVIRONMENT):
        with contextlib.suppress(QuorumError):
            Member(machine, original(layout.ETCD_ENVIRONMENT)).await_own_health(min(machine.timeout, _START_SECONDS))
            machine.run("systemctl", "daemon-reload")
            return
    roll_back(machine)
