# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Release files that the lab cannot build: taken from the directory in LAB_ARTEFACTS, or downloaded from upstream.

A scenario that needs such files has a function that calls `artefact` for each. `SUPPLIED` in tools/gate_list.py names
that function, so that the scenario is reported as skipped, before any node starts, if a file is unavailable.
"""

import hashlib
import http.client
import os
import shutil
import urllib.request
from pathlib import Path

from lab.cache import CACHE, fingerprint, locked, new_directory
from lab.errors import LabError

VARIABLE = "LAB_ARTEFACTS"
DOWNLOADS = CACHE / "supplied"
_TIMEOUT = 20.0


class NotSuppliedError(LabError):
    """A file is neither in the user's directory nor downloadable, so the scenario that needs it is skipped."""


def local(name: str) -> Path | None:
    """Return the file or directory of this name in the user's directory, if it is there."""
    directory = os.environ.get(VARIABLE)
    if not directory:
        return None
    if not Path(directory).is_dir():
        raise LabError(f"{VARIABLE} is {directory}, which is not a directory", "Correct or unset the variable")
    path = Path(directory, name).resolve()
    return path if path.exists() else None


def artefact(url: str, checksum: str = "") -> Path:
    """Return the user's file with the name that ends `url`, or else the download, which is cached.

    `checksum` is the SHA-256 of the official file. It does not apply to the user's file, which may be their own build.
    Nothing is downloaded without a checksum.
    """
    name = url.rpartition("/")[2]
    return local(name) or _download(url, name, checksum)


def sha256(path: Path) -> str:
    """Return the checksum of a file."""
    with path.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


def _download(url: str, name: str, checksum: str) -> Path:
    if not checksum:
        raise NotSuppliedError(f"{name} is not in {VARIABLE}, and no checksum is pinned for {url}", _fix(name))
    directory = DOWNLOADS / fingerprint(url, checksum)
    with locked("supplied"):
        if not directory.is_dir():
            with new_directory(directory) as work:
                _save(url, work / name)
                if sha256(work / name) != checksum:
                    raise LabError(f"the SHA-256 of {url} is not {checksum}", "Find out why before you use the file")
    return directory / name


def _save(url: str, path: Path) -> None:
    with path.open("wb") as stream:
        try:
            with urllib.request.urlopen(url, timeout=_TIMEOUT) as response:  # noqa: S310 - the lab's own URLs
                shutil.copyfileobj(response, stream)
                if response.length:
                    raise LabError(f"the download of {url} is incomplete")
        except (OSError, http.client.HTTPException) as error:
            raise NotSuppliedError(
                f"{path.name} is not in {VARIABLE}, and {url} is unavailable ({error})",
                _fix(path.name),
            ) from error


def _fix(name: str) -> str:
    return f"Put {name} into a directory, and set {VARIABLE} to its path"
