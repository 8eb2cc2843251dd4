# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options that make apt-get use temporary sources, keys or indexes instead of the host's."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

INDEXES = "/var/lib/apt/lists"
_HOOKS = ("Pre-Invoke", "Post-Invoke", "Post-Invoke-Success", "Post-Invoke-Stats")


@contextmanager
def sources(files: Mapping[str, str], keys: Mapping[str, str]) -> Iterator[list[str]]:
    """Use only these sources files, and these keys instead of the host's. Both are contents by path."""
    with _directory() as directory:
        parts = directory / "sources"
        parts.mkdir(mode=0o700)  # a URL may contain a password
        copies = {path: directory / Path(path).name for path in keys}
        for path, copy in copies.items():
            copy.write_text(keys[path], encoding="utf-8")
            copy.chmod(0o644)
        for number, (path, text) in enumerate(files.items()):
            for original, copy in copies.items():
                text = text.replace(original, str(copy))
            (parts / f"{number:03}-{Path(path).name}").write_text(text, encoding="utf-8")
        yield ["--no-list-cleanup", *_options("Etc::SourceList=/dev/null", f"Etc::SourceParts={parts}")]


@contextmanager
def indexes(pattern: str, keep_log: bool = False) -> Iterator[list[str]]:
    """Use a copy of the host's indexes that match the pattern, and run none of its update hooks."""
    with _directory() as directory:
        lists, configuration = directory / "lists", directory / "apt.conf"
        lists.mkdir()
        lists.chmod(0o755)
        for path in filter(Path.is_file, Path(INDEXES).glob(pattern) if pattern else ()):
            shutil.copy2(path, lists)
        configuration.write_text("".join(f"#clear APT::Update::{hook};\n" for hook in _HOOKS), encoding="utf-8")
        settings = (f"State::Lists={lists}", f"Cache={directory}", *([] if keep_log else [f"Log={directory}"]))
        yield [f"--config-file={configuration}", *_options(*settings)]


@contextmanager
def _directory() -> Iterator[Path]:
    # apt verifies and downloads as an unprivileged user, who may have no access to root's TMPDIR.
    with tempfile.TemporaryDirectory(prefix="quorum-apt-", dir="/tmp") as name:
        Path(name).chmod(0o755)
        yield Path(name)


def _options(*directories: str) -> list[str]:
    return [f"--option=Dir::{setting}" for setting in directories]
