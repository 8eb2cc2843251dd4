# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restart an external etcd member with new settings, and restore the previous ones if it fails with them.

The settings are the environment file and the unit. The binary and the data are never rolled back.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .._host import files
from .._host.configuration import HostConfig
from .._host.files import DesiredFile
from .._host.services import DesiredService
from .._host_setup import checkpoint
from .members import ClusterView, disagreements
from .membership import Membership
from .service import Service

#: Without quorum a member cannot become healthy. Its settings are then accepted if it runs for this long.
SETTLE_SECONDS = 10.0


def pending(desired: Sequence[DesiredFile]) -> list[DesiredFile]:
    """The files whose content has to change."""
    return [file for file in desired if file.content != files.read(file.path).content]


@dataclass(frozen=True)
class Settings:
    """The settings of the member on this host. `host` writes the files, and records what it has changed."""

    host: HostConfig
    service: Service
    membership: Membership
    peer_url: str
    has_peers: bool
    checkpoint_path: str

    def write(self, desired: Sequence[DesiredFile]) -> None:
        """Write files and enable the unit, without a restart or a rollback."""
        if desired:
            self.host.write_files(list(desired))
            self.host.apply_services([DesiredService(self.service.name, enabled=True)])

    def apply(self, desired: Sequence[DesiredFile]) -> None:
        """Write files and restart the member. The caller has checked that etcd can do without it."""
        if self.membership.dry_run:
            self.write(desired)
        elif not desired:
            self._restart()
        else:
            previous = checkpoint.Checkpoint([files.read(file.path) for file in desired])
            rollback_failed = Failure(
                "E2579", f"{self._log_fix}, correct the settings or repair the member, and run again"
            )
            with Change(partial(self._roll_back, previous), rollback_failed, discard=self._discard):
                checkpoint.save(Disk(), previous, self.checkpoint_path)
                self.write(desired)
                self._restart()

    def recover(self) -> list[str]:
        """Keep an unverified change if the member works with it, else restore the files. Return the step, if any."""
        previous = checkpoint.load(Disk(), self.checkpoint_path)
        if previous is None:
            return []
        responds = self.responds()
        works = responds and not self.service.is_older_than([file.path for file in previous.files])
        if not works:
            self._restore_files(previous)
        if not self.membership.dry_run:
            # A member that responds keeps running, until its restart is safe for quorum.
            if self.service.state.running and not responds:
                self.service.control("stop")
                self.service.wait_until_stopped(self.membership.timeout)
            self._discard()
        return [f"{'keep' if works else 'roll back'} the change of an interrupted run"]

    def _roll_back(self, previous: checkpoint.Checkpoint) -> None:
        if self._restore_files(previous):
            if self.responds():  # another member may have failed meanwhile
                self.membership.wait_until_restart_is_safe(self.peer_url)
            self._restart()
        if missing := [file.path for file in previous.files if file.content is None]:
            raise QuorumError("E2579", f"there is no previous version of {' and '.join(missing)}")

    def _restore_files(self, previous: checkpoint.Checkpoint) -> bool:
        """Return whether a file had changed. One that was missing stays, because etcd cannot start without it."""
        changed = pending([file.edited(file.content) for file in previous.files if file.content is not None])
        self.write(changed)
        return bool(changed)

    def _discard(self) -> None:
        Disk().remove(self.checkpoint_path)

    def _restart(self) -> None:
        """Restart the member and wait until it is healthy. Fail with its error as soon as it exits."""
        membership, old = self.membership, self.service.refreshed()
        before = membership.observe()
        can_become_healthy = not self.has_peers or any(one.responds for one in before.members)
        old.control("restart")
        settled_at = membership.clock() + min(SETTLE_SECONDS, membership.timeout / 2)

        def problems() -> list[str]:
            new = old.refreshed()
            if new.state.started_at == old.state.started_at:  # the old process may still respond
                return ["etcd has not restarted yet"]
            if new.has_exited:
                fix = f"correct the changed variable and run again; for the whole log, {self._log_fix}"
                raise QuorumError("E2574", f"etcd exited after its restart: {new.exit_reason()}", fix)
            if not can_become_healthy and membership.clock() >= settled_at:
                return []
            return self._health_problems(before) if new.state.ready else ["etcd is running, but has not become ready"]

        wait_until(problems, list, membership.timeout, "E2305", self._log_fix, 0.5, membership.clock, membership.sleep)

    def _health_problems(self, before: ClusterView) -> list[str]:
        """Why this member is not healthy. Other members, and earlier alarms, say nothing about its settings."""
        view = self.membership.observe()
        member = view.find(self.peer_url)
        if member is None:
            return [view.error or f"etcd has no member {self.peer_url}"]
        if len({status.cluster_id for status in view.views}) > 1:
            return ["the etcd members do not agree on the cluster ID"]
        new_alarms = set(member.alarms).difference(*(one.alarms for one in before.members))
        return disagreements(ClusterView((replace(member, alarms=tuple(sorted(new_alarms))),)))

    def responds(self) -> bool:
        member = self.membership.observe().find(self.peer_url)
        return member is not None and member.responds

    @property
    def _log_fix(self) -> str:
        return f"check journalctl -u {self.service.name}"
