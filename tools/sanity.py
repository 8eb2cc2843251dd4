"""Run `ansible-test sanity` on the archive's content, in the directory layout that ansible-test requires.

ansible-test creates a virtual environment per test, and downloads pip's bootstrap script from an Ansible server.
To work without that server, a script that uses Python's `ensurepip` is put into ansible-test's cache.
All files are written below `build/`.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

from ansible_test._internal.python_requirements import get_venv_packages

from tools.artefact import BUILD, build

ROOT = Path(__file__).resolve().parent.parent
HOMES = BUILD / "sanity-home"
COLLECTIONS = BUILD / "checked"  # pylint cannot be installed below it
CHECKOUT = COLLECTIONS / "ansible_collections" / "quorum" / "kubernetes"

#: Sanity tests that are left out, and why.
EXCLUDED = {
    "pslint": "checks PowerShell, of which there is none, and needs pwsh",
}


def main() -> int:
    """Lay the collection out, run every sanity test but the excluded ones, and return the exit status."""
    lay_out(build())
    for name, reason in EXCLUDED.items():
        print(f"not run: {name} ({reason})")
    version = f"{sys.version_info[0]}.{sys.version_info[1]}"
    argv = ["sanity", "--python", version, "--color", "no"]
    for name in EXCLUDED:
        argv += ["--skip-test", name]
    # ansible-test uses one core, so the slowest test runs next to all others.
    launcher = [sys.executable, "-P", str(ROOT / "tools/run_ansible_test.py")]
    parts = [
        start(["ansible-test", *argv, "--test", "import"], HOMES / "test"),
        start([*launcher, *argv, "--skip-test", "import"], HOMES / "skip-test"),
    ]
    return max(abs(part.wait()) for part in parts)


def start(argv: list[str], home: Path) -> subprocess.Popen[bytes]:
    """Start ansible-test. Concurrent runs need separate homes, or one deletes the other's unfinished environment."""
    provide_pip(home)
    return subprocess.Popen(argv, cwd=CHECKOUT, env={**os.environ, "HOME": str(home)})


def lay_out(tarball: Path) -> None:
    """Unpack the artefact below `COLLECTIONS`, with the ignore files of `tests/sanity`."""
    shutil.rmtree(COLLECTIONS, ignore_errors=True)  # absent on the first run; mkdir fails on a leftover
    CHECKOUT.mkdir(parents=True)
    shutil.unpack_archive(tarball, CHECKOUT)
    for name in ("MANIFEST.json", "FILES.json"):
        CHECKOUT.joinpath(name).unlink()
    shutil.copy(ROOT / "galaxy.yml", CHECKOUT)
    ignores = ROOT / "tests" / "sanity"
    # ansible-test asks git for the files, and must not find the clone's, which ignores `build/`.
    subprocess.run(["git", "init", "--quiet"], cwd=CHECKOUT, check=True)
    if ignores.is_dir():
        shutil.copytree(ignores, CHECKOUT / "tests" / "sanity")


def provide_pip(home: Path) -> None:
    """Put a bootstrap script based on `ensurepip` where ansible-test caches the one it would download."""
    python = SimpleNamespace(version=f"{sys.version_info[0]}.{sys.version_info[1]}")
    version = get_venv_packages(python)["pip"].replace(".", "_")
    script = home / ".ansible" / "test" / "cache" / f"get_pip_{version}.py"
    script.parent.mkdir(parents=True, exist_ok=True)
    script.write_text("import ensurepip\n\nensurepip.bootstrap()\n", encoding="utf-8")


if __name__ == "__main__":
    sys.exit(main())
