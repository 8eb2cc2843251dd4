"""Regenerate the lock file with the newest versions that the requirements allow: `make lock`."""

import subprocess
import sys
from tempfile import TemporaryDirectory

from tools.venv import LOCK, PYTHON, ROOT

RESOLVER = "uv==0.14.1"  # it resolves for all platforms at once, which pip cannot


def main() -> int:
    """Resolve the requirements; return the exit status."""
    with TemporaryDirectory() as folder:
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
        if subprocess.run([*pip, "--target", folder, RESOLVER], check=False).returncode:
            return 1
        # The paths are relative, because the lock file repeats them.
        argv = [f"{folder}/bin/uv", "pip", "compile", "requirements-dev.txt", "--quiet", "--upgrade", "--no-cache"]
        argv += ["--python-version", PYTHON, "--output-file", str(LOCK.relative_to(ROOT))]
        argv += ["--universal", "--annotation-style", "line", "--custom-compile-command", "make lock"]
        return subprocess.run(argv, cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
