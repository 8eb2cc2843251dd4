# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the release archive of etcd, which provides external etcd and the tools for backups."""

from ...module_utils._core import versions
from ...module_utils._core.versions import Version
from ...module_utils._etcd.release import KNOWN_DIGESTS
from .._inventory.model import Inventory


def version(inventory: Inventory, running: str = "") -> str:
    """The archive's version for a cluster that runs this etcd. "" for an unknown later Kubernetes version.

    A new cluster gets the newest default that its source has. External etcd keeps a default that it runs, so that
    it does not restart. Older stacked etcd keeps the oldest, so that a backup or restore needs nothing new.
    """
    needed, current = _of_kubeadm(inventory), versions.etcd_version(running)
    if inventory.text("kube_etcd_version") or needed is None:
        return inventory.text("kube_etcd_version")
    if current and current.line in versions.ETCD_DEFAULTS and current[:2] < needed[:2] and not inventory.etcd_hosts:
        needed = current  # the tools must not restore data that the older etcd cannot read
    defaults = [one for one in versions.ETCD_DEFAULTS.get(needed.line, ()) if one >= needed] or [needed]
    if inventory.etcd_hosts and current in defaults:
        return str(current)
    offered = [one for one in defaults if _is_offered(inventory, one)]
    # An unknown checksum is of the user's own copy, whose version must never change.
    offered = offered or (defaults[:1] if inventory.text("kube_etcd_archive_checksum") else defaults)
    is_older = current and current.line == needed.line and current < offered[-1] and not inventory.etcd_hosts
    return str(offered[0] if is_older else offered[-1])


def _of_kubeadm(inventory: Inventory) -> Version | None:
    """A Kubernetes version older than the supported ones counts as the oldest, so that it can be backed up."""
    oldest, kubernetes = versions.SUPPORTED[0], inventory.text("kube_version")
    parsed = versions.parse(f"{oldest}.0" if versions.is_before(kubernetes, oldest) else kubernetes)
    components = versions.components(parsed) if parsed else None
    return versions.etcd_version(components.etcd) if components else None


def _is_offered(inventory: Inventory, release: Version) -> bool:
    """Whether the inventory's checksum, or else its bundle, is known to match this release."""
    digests = {digest for (name, _architecture), digest in KNOWN_DIGESTS.items() if name == str(release)}
    checksum = inventory.text("kube_etcd_archive_checksum").lower().removeprefix("sha256:")
    return not digests.isdisjoint([checksum] if checksum else inventory.bundled)
