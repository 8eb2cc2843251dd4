"""Create or update `.venv` and the collection link, using only the standard library.

The environment stores its lock file's checksum, so a run without changes is fast. Older Pythons must be able to parse
this file, to be told which version is needed.
"""

from __future__ import annotations

import hashlib
import importlib.util
import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from tools.collection_link import ensure_link  # noqa: E402  (the path above makes it importable)

VENV = ROOT / ".venv"
STAMP = VENV / "lock.sha256"
PYTHON = (ROOT / ".python-version").read_text(encoding="utf-8").strip()
LOCK = ROOT / "locks" / f"python{PYTHON}.txt"


def main() -> int:
    """Bring `.venv` up to date; return the exit status."""
    running = f"{sys.version_info[0]}.{sys.version_info[1]}"
    if running != PYTHON:
        print(f"This is Python {running}. Install Python {PYTHON}, and add PYTHON=python{PYTHON} to the make command.")
        return 1
    ensure_link()
    if is_current():
        return 0
    if not has_ensurepip():
        return 1
    print("Installing the tools into .venv", flush=True)
    make_empty()
    pip = [str(VENV / "bin" / "python"), "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
    if subprocess.run([*pip, "-r", str(LOCK)], check=False).returncode:
        print(f"pip could not install {LOCK.relative_to(ROOT)}: see its message above")
        return 1
    STAMP.write_text(wanted_stamp(), encoding="utf-8")
    return 0


def make_empty() -> None:
    """Recreate the environment, so that nothing remains from another lock file or Python version."""
    if VENV.is_symlink():  # the link's target is shared, and `--clear` would empty it
        VENV.unlink()
    subprocess.run([sys.executable, "-m", "venv", "--clear", str(VENV)], check=True)


def wanted_stamp() -> str:
    """Return the environment's fingerprint: this Python and its lock file."""
    return f"{PYTHON} {hashlib.sha256(LOCK.read_bytes()).hexdigest()}\n"


def is_current() -> bool:
    """Return whether `.venv` was made from this lock file and still has its interpreter."""
    return (
        STAMP.exists()
        and STAMP.read_text(encoding="utf-8") == wanted_stamp()
        and VENV.joinpath("bin", "python").exists()
    )


def has_ensurepip() -> bool:
    """Return whether this Python can create venvs. As root on Debian and Ubuntu, install the missing package."""
    if importlib.util.find_spec("ensurepip"):
        return True
    package = f"python{PYTHON}-venv"
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        print(f"This Python cannot make virtual environments: install {package} (Debian, Ubuntu)")
        return False
    print(f"Installing {package}", flush=True)
    subprocess.run(["apt-get", "update", "-qq"], check=True)
    environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    return subprocess.run(["apt-get", "install", "-y", "-qq", package], env=environment, check=False).returncode == 0


if __name__ == "__main__":
    sys.exit(main())
