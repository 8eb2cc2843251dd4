"""Regenerate the lock files with the newest versions that the requirements allow: `make lock`."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).resolve().parent.parent
PYTHONS = ("3.11", "3.12", "3.13", "3.14")
RESOLVER = "uv==0.13.15"  # it resolves for a Python that is not installed here, which pip cannot


def lock_file(python: str) -> Path:
    """Return the file with the exact versions for a Python such as "3.13"."""
    return ROOT / "locks" / f"python{python}.txt"


def main() -> int:
    """Resolve the requirements for every Python; return the exit status."""
    with TemporaryDirectory() as folder:
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
        if subprocess.run([*pip, "--target", folder, RESOLVER], check=False).returncode:
            return 1
        for python in PYTHONS:
            # The paths are relative, because the lock file repeats them.
            argv = [f"{folder}/bin/uv", "pip", "compile", "requirements-dev.txt", "--quiet", "--upgrade", "--no-cache"]
            argv += ["--python-version", python, "--output-file", str(lock_file(python).relative_to(ROOT))]
            argv += ["--universal", "--annotation-style", "line", "--custom-compile-command", "make lock"]
            if subprocess.run(argv, cwd=ROOT, check=False).returncode:
                return 1
            print(f"{lock_file(python).relative_to(ROOT)} is written")
    return 0


if __name__ == "__main__":
    sys.exit(main())
