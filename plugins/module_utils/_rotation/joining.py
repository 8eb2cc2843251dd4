# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of a host that joins during a rotation. Each can be repeated after an interruption.

1. `admit` stores the cluster's old and new keys, and a journal with the mark `joining`, which holds up the rotation.
2. The host joins. `align` corrects kubeadm's files before a control plane starts, so no server has to restart later.
3. `request` and `enroll` store each of its certificates from both CAs, and remove the mark.
"""

from __future__ import annotations

import os
import time
from collections.abc import Mapping
from dataclasses import replace

from .._core import paths
from .._core.disk import Disk
from .._core.runner import Runner
from .._host import files as host_files
from .._kubeadm import kubelet_config
from .._pki import authorities, reissue, x509
from .._pki.authority import Authority
from . import layout, stages
from .host import Host, Request
from .layout import ISSUERS, Pair
from .openssl import OpenSsl
from .store import NEW, OLD, Generations, Store

_REQUESTED = f"{paths.ROTATION}/requested.json"


def ca_hashes(disk: Disk) -> list[str]:
    """The hashes of the old and the new cluster CA, if this host joins while that CA is rotated."""
    shared = Store(disk).shared if stages.is_joining(disk) else ()
    return [x509.ca_cert_hash(keys[stages.CA].public) for keys in shared if stages.CA in keys]


def admit(disk: Disk, journal: stages.Journal, keys: Generations, is_etcd_host: bool = False) -> None:
    """An external etcd host also gets its CA files, because etcd reads the bundle only when it starts."""
    store = Store(disk)
    os.makedirs(disk.path(paths.ROTATION), 0o700, exist_ok=True)
    store.save(OLD, keys.old)
    store.save(NEW, keys.new)
    if is_etcd_host:
        location = Pair(f"{authorities.EXTERNAL_ETCD_BASE}.crt", f"{authorities.EXTERNAL_ETCD_BASE}.key")
        host_files.make_directory(disk.path(paths.EXTERNAL_ETCD_PKI))
        _write_stage(disk, {stages.ETCD_CA: location}, journal, keys)
        os.chmod(disk.path(location.public), 0o644)
    store.record(replace(journal, joining=True))


def align(runner: Runner, disk: Disk, joins_etcd: bool) -> None:
    """Bring the files of kubeadm's phase control-plane-prepare to the host's stage.

    kubeadm copies another control plane's bundles, but signs with their first CA, and embeds no other in kubeconfigs.
    """
    store, found = Store(disk), layout.locations(disk, joins_etcd)
    keys, openssl = store.shared, OpenSsl(runner, disk.path(paths.ROTATION))
    for generation in keys:
        for name in (name for name in found if ISSUERS.get(name) in generation):
            ca, leaf = generation[ISSUERS[name]], layout.read_at(disk, found[name])
            if ca.private and not openssl.is_issued_by(leaf.public, ca.public):
                generation[name] = Pair(reissue.sign(runner, Authority(*ca), leaf.public), leaf.private)
    _write_stage(disk, found, store.journal, keys)


def request(host: Host) -> Request:
    """Generate a new private key for each certificate that the old or the new CA has signed."""
    store = Store(host.disk)
    leaves = {name: leaf for keys in store.shared for name, leaf in _signed_leaves(host, keys).items()}
    if layout.KUBELET_CLIENT in leaves and kubelet_config.read(host.disk).server_tls_bootstrap:
        leaves.setdefault(layout.KUBELET_SERVER, leaves[layout.KUBELET_CLIENT])  # its CSR may still be pending
    requested = {name: host.openssl.new_key_like(leaf.private) for name, leaf in leaves.items()}
    store.save(_REQUESTED, requested)
    return Request(
        current={name: leaf.public for name, leaf in leaves.items()},
        public_keys={name: key.public for name, key in requested.items()},
        has_private=[],
        now=time.time(),
    )


def enroll(host: Host, certificates: Generations) -> None:
    """Store the certificates for the keys that `request` generated, unless the host has one from that CA already."""
    store = Store(host.disk)
    journal, keys, requested = store.journal, store.shared, store.load(_REQUESTED)
    for path, generation, issued in zip((OLD, NEW), keys, certificates):
        in_use = _signed_leaves(host, generation)
        generation.update({name: Pair(leaf.public, requested[name].private) for name, leaf in issued.items()}, **in_use)
        store.save(path, generation)
    if journal.has_finished(stages.DISTRUST):
        authorities.retire(host.disk, [ca.public for name, ca in store.dropped.items() if name in stages.AUTHORITIES])
    _write_stage(host.disk, layout.locations(host.disk), journal, keys)
    # A kubelet gets its CAs from cluster-info, and its certificate from any controller manager.
    host.components.restart([stages.KUBELET] if stages.CA in keys.new else [])
    store.record(replace(journal, joining=False))
    host.disk.clear(_REQUESTED)


def _signed_leaves(host: Host, keys: Mapping[str, Pair]) -> dict[str, Pair]:
    leaves = ((name, leaf) for name, leaf in layout.read(host.disk, keys).items() if name in ISSUERS)
    return {name: leaf for name, leaf in leaves if host.openssl.is_issued_by(leaf.public, keys[ISSUERS[name]].public)}


def _write_stage(disk: Disk, found: Mapping[str, Pair], journal: stages.Journal, keys: Generations) -> None:
    """If the rotation is abandoned, the host uses the old keys at once, because all hosts and clients trust them."""
    before_distrust = stages.SERVE if journal.abandoned else journal.finished
    stage = stages.DISTRUST if journal.has_finished(stages.DISTRUST) else before_distrust
    files = layout.files_at(disk, found, stage, *keys.kept_first(journal))
    Store(disk).write({path: text for path, text in files.items() if text != disk.read(path)})
