# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of a rotation on one host. Each can be repeated after an interruption."""

from __future__ import annotations

import hashlib
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from functools import partial

from .._core.change import Change
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._encryption import secret_encryption
from .._pki import authorities, x509
from . import layout, proof, stages
from .components import UNHEALTHY, Components
from .layout import ISSUERS, Pair
from .openssl import OpenSsl
from .store import NEW, OLD, Store


@dataclass(frozen=True)
class Inspection:
    """What the plan needs to know about a host. The mappings are by key name."""

    journal: stages.Journal | None = None
    components: Sequence[str] = ()
    fingerprints: Mapping[str, str] = field(default_factory=dict)
    has_private: Sequence[str] = ()
    obstacles: Mapping[str, str] = field(default_factory=dict)
    external_issuer: str = ""
    addresses: Sequence[str] = ()  # a virtual IP moves in each stage


@dataclass(frozen=True)
class Request:
    """The public parts of a host's `current` keys and certificates, and the new public key of each certificate."""

    current: Mapping[str, str]
    public_keys: Mapping[str, str]
    has_private: Sequence[str]
    now: float  # the host's clock


def fingerprint(public: str) -> str:
    is_certificate = "BEGIN CERTIFICATE" in public
    return x509.ca_cert_hash(public) if is_certificate else hashlib.sha256(public.encode()).hexdigest()


def inspect(disk: Disk) -> Inspection:
    keys = {name: pair for name, pair in layout.read(disk, stages.KEYS).items() if name in stages.KEYS and pair.public}
    return Inspection(
        journal=stages.read_journal(disk),
        components=layout.components(disk),
        fingerprints={name: fingerprint(pair.public) for name, pair in keys.items()},
        has_private=[name for name, pair in keys.items() if pair.private],
        obstacles=dict(layout.obstacles(disk)),
        external_issuer=layout.external_issuer(disk),
    )


@dataclass(frozen=True)
class Host:
    disk: Disk
    openssl: OpenSsl
    components: Components
    scans_secrets: bool = True  # all control planes share one etcd, so one of them is enough

    @property
    def _store(self) -> Store:
        return Store(self.disk)

    def request(self, names: Collection[str]) -> Request:
        """Save the current keys, and generate a new private key for each certificate that they have signed."""
        journal = stages.read_journal(self.disk)
        if journal and journal.has_started(stages.TRUST):
            raise QuorumError("E2915", stages.status([journal]), "run rotate.yml to finish it")
        old = layout.read(self.disk, names)
        if stages.ENCRYPTION in old and self.scans_secrets:
            proof.require_space(self.disk)
            proof.require_rewritten(self.disk, old[stages.ENCRYPTION], "run cluster.yml, which finishes the encryption")
        self._store.create()
        old = {name: pair for name, pair in old.items() if name not in ISSUERS or self._is_signed(name, pair, old)}
        new = {name: self.openssl.new_key_like(pair.private) for name, pair in old.items() if name in ISSUERS}
        self._store.save(OLD, old)
        self._store.save(NEW, new)
        return Request(
            current={name: pair.public for name, pair in old.items()},
            public_keys={name: pair.public for name, pair in new.items()},
            has_private=[name for name in names if name in old and old[name].private],
            now=time.time(),
        )

    def prepare(
        self, journal: stages.Journal, issued: Mapping[str, Pair], old: Mapping[str, Pair] | None = None
    ) -> None:
        """Store the new keys, and the certificates for the private keys that `request` generated.

        `old` are current keys that this host does not have yet.
        """
        if old:
            self._store.save(OLD, {**self._store.load(OLD), **old})
        own = self._store.load(NEW)
        self._store.save(NEW, {name: Pair(new.public, own.get(name, new).private) for name, new in issued.items()})
        self._store.record(journal)

    def abandon(self, finished: str) -> None:
        """Exchange the roles of the old and the new keys. The rotation continues after the stage `finished`."""
        self._store.record(replace(self._store.journal, abandoned=True, finished=finished, switched_at=0.0))

    def apply(self, stage: str) -> list[str]:
        """Write a stage's files and restart their readers. If the host does not become healthy, roll it back."""
        journal, kept, dropped = self._store.journal, self._store.kept, self._store.dropped
        if not _is_due(journal, stage):
            return []
        if stage == stages.DISTRUST and stages.ENCRYPTION in kept and self.scans_secrets and not journal.interrupted:
            proof.require_rewritten(self.disk, kept[stages.ENCRYPTION])
        if stage == stages.DISTRUST:
            authorities.retire(self.disk, [dropped[name].public for name in stages.AUTHORITIES if name in dropped])
        # All clients trust the old CA, and some may trust no other. So its serving certificates return at once.
        target = stages.SERVE if journal.abandoned and stage == stages.SWITCH else stage
        desired = layout.desired_files(self.disk, target, self._with_kubelet_renewals(kept), dropped)
        files = {path: text for path, text in desired.items() if text != self.disk.read(path)}
        previous = {path: self.disk.read(path) for path in reversed(list(files)) if self.disk.exists(path)}
        is_untouched = not files and not journal.interrupted and stage not in (stages.SWITCH, stages.SERVE)
        restarts = [] if is_untouched else stages.restarts(journal.names, stage, layout.components(self.disk))
        self._store.record(replace(journal, interrupted=True))
        with Change(partial(self._restore, journal, previous, restarts), UNHEALTHY) if previous else nullcontext():
            self._store.write(files)
            self._activate(restarts)
        self._store.finish(stage)
        return [*(f"write {path}" for path in files), *(f"restart {name}" for name in restarts)]

    def verify(self) -> list[str]:
        """Prove that the dropped keys are refused, and keep the encryption key, which older snapshots need."""
        _is_due(self._store.journal, stages.VERIFY)
        kept, dropped = layout.read(self.disk, self._store.journal.names), self._store.dropped
        proofs = proof.prove(self.disk, self.openssl, kept, dropped)
        if stages.ENCRYPTION in kept and self.scans_secrets:
            proof.require_rewritten(self.disk, kept[stages.ENCRYPTION])
            proofs.append(f"no Secret in etcd uses the retired {stages.ENCRYPTION}")
        if key := dropped.get(stages.ENCRYPTION):
            self._store.write(
                {f"{secret_encryption.PATH}.{key.public}": secret_encryption.Config(key.private, True).text}
            )
        self._store.finish(stages.VERIFY)
        return proofs

    def clean_up(self) -> None:
        journal = stages.read_journal(self.disk)
        if journal is None or _is_due(journal, stages.CLEANUP):
            self._store.remove()

    def _activate(self, restarts: Sequence[str]) -> None:
        self.components.restart(restarts)
        self.components.wait_until_reloaded(self._store.journal.names)

    def _restore(self, journal: stages.Journal, previous: Mapping[str, str], restarts: Sequence[str]) -> None:
        self._store.write({path: text for path, text in previous.items() if text != self.disk.read(path)})
        self._activate(restarts)
        self._store.record(journal)  # if no other host has started the stage, the rotation can still be abandoned

    def _with_kubelet_renewals(self, kept: Mapping[str, Pair]) -> dict[str, Pair]:
        """A kubelet renews its own certificates. Prefer those of the kept CA, because the stored ones are older."""
        current = layout.read(self.disk, [stages.CA])
        own = {name: current[name] for name in layout.KUBELET_LEAVES if name in current and name in kept}
        return {**kept, **{name: pair for name, pair in own.items() if self._is_signed(name, pair, kept)}}

    def _is_signed(self, name: str, leaf: Pair, keys: Mapping[str, Pair]) -> bool:
        return ISSUERS[name] in keys and self.openssl.is_issued_by(leaf.public, keys[ISSUERS[name]].public)


def _is_due(journal: stages.Journal, stage: str) -> bool:
    """Whether a stage is this host's next one. Raises QuorumError if it would skip another."""
    if journal.next_stage != stage and not journal.has_finished(stage):
        raise QuorumError("E2915", f"'{stage}' cannot start: {stages.status([journal])}", "run rotate.yml to finish it")
    return journal.next_stage == stage
