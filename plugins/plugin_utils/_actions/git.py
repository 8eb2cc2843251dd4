# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the keys and backups that are written on the controller out of git."""

import re
import subprocess
from pathlib import Path


def ignore(path: Path, pattern: str = "") -> None:
    """List a file, or a pattern for it, in its directory's .gitignore. Call this before the file is written.

    Outside a work tree too, because the directory may become one.
    """
    path = path.resolve()
    file, entry = path.with_name(".gitignore"), "/" + (pattern or re.sub(r"[*?\[\\ ]", r"\\\g<0>", path.name))
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    try:
        text = file.read_text(encoding="utf-8", errors="replace") if file.exists() else ""
        if entry not in text.splitlines():
            with file.open("a", encoding="utf-8") as stream:
                stream.write(f"\n{entry}\n" if text and not text.endswith("\n") else f"{entry}\n")
    except OSError:  # as in /tmp, where the file may be another user's
        if _status(path, "check-ignore") == 1:  # in a work tree, and not ignored
            raise


def is_tracked(path: Path) -> bool:
    """A .gitignore has no effect on such a file."""
    return _status(path.resolve(), "--literal-pathspecs", "ls-files", "--error-unmatch") == 0


def _status(path: Path, *arguments: str) -> int | None:
    try:
        command = ["git", *arguments, "--", path.name]
        return subprocess.run(command, cwd=path.parent, input=b"", capture_output=True, check=False).returncode
    except OSError:  # git or the directory is missing
        return None
