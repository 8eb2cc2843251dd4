"""Build the collection's archive, check its content, install it, and syntax-check its playbooks by FQCN."""

import os
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BUILD = ROOT / "build"
INSTALLED = BUILD / "installed"
COLLECTION = INSTALLED / "ansible_collections" / "quorum" / "kubernetes"

#: Top level names that a user needs; anything else in the artefact is a leak.
EXPECTED_TOP = frozenset(
    {
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "FILES.json",
        "LICENSE",
        "MANIFEST.json",
        "README.md",
        "SECURITY.md",
        "changelogs",
        "docs",
        "inventory",
        "meta",
        "playbooks",
        "plugins",
        "requirements.txt",
        "roles",
    }
)


def main() -> int:
    """Build, check the content, install into `build/installed`, list and check every playbook by FQCN."""
    tarball = build()
    leaks = unexpected(names_in(tarball))
    if leaks:
        print("The artefact holds what no user needs (see build_ignore in galaxy.yml):", *leaks, sep="\n  ")
        return 1
    install(tarball)
    if dead := dead_links(COLLECTION):
        print("Pages of the artefact link to files that it lacks:", *dead, sep="\n  ")
        return 1
    return syntax_check_all()


def build() -> Path:
    """Return the path of a freshly built tarball."""
    out = BUILD / "artefact"
    shutil.rmtree(out, ignore_errors=True)
    BUILD.mkdir(exist_ok=True)
    run("ansible-galaxy", "collection", "build", "--output-path", str(out), str(ROOT))
    return next(out.glob("quorum-kubernetes-*.tar.gz"))


def names_in(tarball: Path) -> list[str]:
    """Return the member names of the artefact, sorted, and print how many and how large."""
    with tarfile.open(tarball) as archive:
        names = sorted(member.name for member in archive.getmembers())
    print(f"{tarball.name}: {len(names)} entries, {tarball.stat().st_size // 1024} KiB")
    return names


def unexpected(names: list[str]) -> list[str]:
    """Return the members that must not be packaged: development files, credentials, backups and temporary files."""
    leftovers = (".pyc", ".kubeconfig", ".tar", ".retry", ".orig", ".rej", "~")
    return [name for name in names if _is_stray(name.split("/")) or name.endswith(leftovers)]


def _is_stray(parts: list[str]) -> bool:
    if parts[0] not in EXPECTED_TOP or (parts[0] == "inventory" and parts[1:2] not in ([], ["sample"], ["examples"])):
        return True  # `vagrant up` writes the user's inventory next to the sample
    return any(part == "__pycache__" or part.startswith(".") for part in parts)


def install(tarball: Path) -> None:
    """Install the tarball into `build/installed`, which is emptied first."""
    shutil.rmtree(INSTALLED, ignore_errors=True)
    run("ansible-galaxy", "collection", "install", "--offline", "-p", str(INSTALLED), str(tarball))


def dead_links(collection: Path) -> list[str]:
    """Return "page: target" for each relative link of the collection's pages that leads to no file of it."""
    return [
        f"{page.relative_to(collection)}: {target}"
        for page in sorted(collection.rglob("*.md"))
        for target in re.findall(r"\]\(([^)#:]+)(?:#[^)]*)?\)", page.read_text(encoding="utf-8"))
        if not page.parent.joinpath(target).exists()
    ]


def syntax_check_all() -> int:
    """Check every installed playbook by its full name from an empty directory; return the exit status."""
    playbooks = sorted(path.stem for path in COLLECTION.joinpath("playbooks").glob("*.yml"))
    if not playbooks:
        print("The artefact has no playbooks")
        return 1
    inventory = COLLECTION / "inventory" / "sample" / "inventory.ini"
    names = [f"quorum.kubernetes.{name}" for name in playbooks]
    run("ansible-playbook", "--syntax-check", "-i", str(inventory), *names)
    print(f"{len(playbooks)} playbooks found by their full name: {', '.join(playbooks)}")
    return 0


def run(*argv: str) -> None:
    """Run a command that must succeed, with the installed collection and without the clone's ansible.cfg."""
    environment = {name: value for name, value in os.environ.items() if name != "ANSIBLE_CONFIG"}
    environment["ANSIBLE_COLLECTIONS_PATH"] = str(INSTALLED)
    subprocess.run(argv, check=True, cwd=BUILD, env=environment)


if __name__ == "__main__":
    BUILD.mkdir(exist_ok=True)
    try:
        sys.exit(main())
    except subprocess.CalledProcessError as error:
        sys.exit(f"{' '.join(error.cmd[:3])} failed with exit status {error.returncode}")
