# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change control plane files so that the change can be rolled back, even by a later run."""

from __future__ import annotations

import json
from collections.abc import Sequence

from .._core.disk import Disk
from .._kubeadm import control_plane_files
from .._kubeadm.control_plane_files import File
from .._kubeadm.journal import Journal


class FileChange:
    """Replaces a set of files. The old versions are saved in the `Journal` until the change is verified."""

    def __init__(self, disk: Disk, journal_key: str) -> None:
        self._disk = disk
        self._journal_key = journal_key
        self._journal = Journal(disk)

    @property
    def is_pending(self) -> bool:
        return self._journal_key in self._journal.unverified()

    def begin(self, files: Sequence[File]) -> None:
        """Save the current files, then write the new ones."""
        if files:
            previous = {file["path"]: control_plane_files.read(self._disk, file["path"]) for file in files}
            self._journal.begin(self._journal_key, json.dumps(previous))
        for file in files:
            control_plane_files.write(self._disk, file)

    def current_files(self) -> list[File]:
        """The files of the pending change, as they are on disk."""
        return [file for path in self._previous() if (file := control_plane_files.read(self._disk, path))]

    def commit(self) -> None:
        """Keep the new files, and save their fingerprints so that later runs can detect manual edits."""
        if self.is_pending:
            control_plane_files.record(self._disk, self.current_files())
            self.discard_backup()

    def restore(self) -> None:
        """Restore the backup. Newly created files are kept, because the component's flags still refer to them."""
        previous = self._previous()
        for file in filter(None, previous.values()):
            control_plane_files.write(self._disk, file)
        if created := [file for file in self.current_files() if not previous[file["path"]]]:
            control_plane_files.record(self._disk, created)

    def discard_backup(self) -> None:
        """Remove the saved copies from the journal."""
        self._journal.end(self._journal_key)

    def _previous(self) -> dict[str, File | None]:
        return dict(json.loads(self._journal.previous(self._journal_key) or "{}"))
