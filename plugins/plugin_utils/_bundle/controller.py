# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds what installs the controller: the running collection, and the wheels of the running ansible-core and of pip."""

import json
import shutil
import sys
from pathlib import Path

import yaml
from ansible.release import __version__ as ansible_version

from .manifest import File
from .workspace import Workspace, run, unavailable

COLLECTION = Path(__file__).resolve().parents[3]
REQUIREMENTS = (f"ansible-core=={ansible_version}", "cryptography<51")  # as in requirements.txt
# An allowlist, because users keep inventories, kubeconfigs and backups in their clone.
_CONTENT = (
    *("LICENSE", "README.md", "CHANGELOG.md", "SECURITY.md", "docs/**/*.md", "docs/images/*", "meta/*"),
    *("playbooks/*.yml", "playbooks/steps/**/*.yml", "plugins/**/*.py"),
    *("roles/**/*.yml", "roles/**/*.j2", "roles/*/files/*.sh", "roles/*/README.md"),
)


def add_collection(workspace: Workspace, source: Path = COLLECTION) -> File:
    """`source` is a clone or an installed collection, which has MANIFEST.json instead of galaxy.yml."""
    copy, output = workspace.directory(), workspace.directory()
    for path in (path.relative_to(source) for pattern in _CONTENT for path in source.glob(pattern)):
        (copy / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source / path, copy / path)
    if (source / "galaxy.yml").exists():
        metadata = yaml.safe_load((source / "galaxy.yml").read_bytes())
    else:
        metadata = json.loads((source / "MANIFEST.json").read_bytes())["collection_info"]
    (copy / "galaxy.yml").write_text(json.dumps(metadata), encoding="utf-8")
    result = run([sys.executable, "-m", "ansible.cli.galaxy", "collection", "build", "--output-path", output, copy])
    if not result.ok:
        raise unavailable("the collection", result.reason(), "install the collection again")
    (archive,) = output.iterdir()
    member = workspace.move(archive, f"controller/{archive.name}")
    return File("quorum.kubernetes", metadata["version"], metadata["repository"], member)


def add_wheels(workspace: Workspace) -> list[File]:
    """The wheels for this machine's Python and architecture, from the index that its pip uses."""
    directory, wheels = workspace.directory(), []
    options = ["--only-binary=:all:", "--no-input", "--disable-pip-version-check", f"--dest={directory}"]
    # pip runs from its wheel. A stock Debian or Ubuntu has neither pip nor ensurepip.
    result = run([sys.executable, "-m", "pip", "download", *options, *REQUIREMENTS, "pip"])
    if not result.ok:
        fix = f"check that {sys.executable} -m pip download ansible-core works"
        raise unavailable("the controller's wheels", result.reason(), fix)
    for wheel in sorted(directory.iterdir()):
        name, version = wheel.name.split("-")[:2]
        member = workspace.move(wheel, f"controller/wheels/{short_name(wheel.name)}")
        wheels.append(File(name, version, f"pkg:pypi/{name.lower().replace('_', '-')}@{version}", member))
    return wheels


def short_name(wheel: str) -> str:
    """A name of at most 100 characters, for the ustar header. Longer ones list several aliases of their platform."""
    start, _dash, platforms = wheel.removesuffix(".whl").rpartition("-")
    return wheel if len(wheel) <= 100 else f"{start}-{platforms.partition('.')[0]}.whl"
