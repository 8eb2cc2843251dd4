# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which hosts have a snapshot timer, and on which of them it has to change."""

import json
from collections.abc import Mapping
from dataclasses import fields

from ...module_utils._backup import restic, snapshot_timer
from ...module_utils._facts.model import HostFacts
from ...module_utils._pki import authorities
from .._inventory.model import Inventory
from . import timers
from .model import Etcd


def repository(inventory: Inventory) -> restic.Repository | None:
    """The unvalidated repository settings. Values that JSON cannot represent, such as YAML dates, become None."""
    values = {one.name: inventory.value(restic.variable(one.name)) for one in fields(restic.Repository)}
    return restic.Repository(**json.loads(json.dumps(values, default=lambda _value: None))) if values["url"] else None


def hosts(inventory: Inventory, facts: Mapping[str, HostFacts], is_unmanaged: bool) -> list[str]:
    """The hosts that need or have a snapshot timer. No host runs a member of an etcd that `is_unmanaged`."""
    servers = [host for host in dict.fromkeys((*inventory.etcd_hosts, *inventory.control_planes)) if host in facts]
    return [
        host for host in servers if facts[host].snapshot_timer or (_needs_timer(inventory, host) and not is_unmanaged)
    ]


def timer_differs(inventory: Inventory, facts: Mapping[str, HostFacts], host: str, etcd: Etcd) -> bool:
    """Whether the backup role has to install, change or remove the host's timer."""
    if host not in etcd["snapshot_hosts"]:
        return False
    if not _needs_timer(inventory, host):
        return True
    target = None if host in inventory.etcd_hosts else repository(inventory)
    only_uploads = bool(target and inventory.etcd_hosts)
    options = snapshot_timer.Options(
        schedule=inventory.text("kube_etcd_snapshot_schedule"),
        cluster=inventory.text("kube_cluster_name"),
        directory=inventory.text("kube_backup_directory", host),
        keep=1 if only_uploads else inventory.number("kube_etcd_snapshot_keep"),
        etcd_version=etcd["version"],
        external_etcd=etcd["external"],
        repository=target,
        has_etcd_ca=only_uploads,
        etcd_ca_hash=(facts[host].authorities or authorities.State()).hashes.get("etcd-ca", ""),
    )
    return timers.differs(facts[host], snapshot_timer.NAME, snapshot_timer.desired(options))


def _needs_timer(inventory: Inventory, host: str) -> bool:
    is_member = host in (inventory.etcd_hosts or inventory.control_planes)
    return bool(inventory.text("kube_etcd_snapshot_schedule") and (is_member or inventory.text(restic.variable("url"))))
