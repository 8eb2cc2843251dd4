"""Create the Go modules from which the lab builds a Kubernetes release and its components.

A module pins the versions and checksums of a binary's dependencies.
"""

import json
import re
import shutil
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from lab.build import go_environment
from lab.process import run
from lab.sources import (
    DEFAULT_KUBERNETES,
    MODULES,
    Component,
    Release,
    agnhost,
    e2e_suites,
    e2e_tools,
    kubernetes,
    release_of,
)

KUBERNETES = "k8s.io/kubernetes"
SUPPORT = 14  # months of fixes for a minor: https://kubernetes.io/releases/patch-releases/#support-period


def published(version: str) -> dict[str, Any]:
    """Query the Go module proxy for a Kubernetes version's Time and the path of its GoMod."""
    fix = "Name a version that the Go module proxy serves; a candidate such as 1.38.0-rc.0 can stand for 1.38.0"
    found: dict[str, Any] = json.loads(run(["go", "list", "-m", "-json", f"{KUBERNETES}@v{version}"], fix=fix))
    return found


def end_of_life(version: str) -> str:
    """Return a minor version's end of life: the 28th of the month in which its support period ends."""
    first = version if "-" in version else f"{version.rpartition('.')[0]}.0"
    year, month, _rest = published(first)["Time"].split("-", 2)
    months = int(year) * 12 + int(month) - 1 + SUPPORT
    return f"{months // 12}-{months % 12 + 1:02}-28"


def pin_kubernetes(version: str) -> Path:
    """Return the Go module of a version, and create it if it is missing.

    Kubernetes' go.mod replaces its staging libraries with local paths. Here they are modules of the same release.
    """
    module = MODULES / f"kubernetes-{version}"
    if not module.is_dir():
        theirs = Path(published(version)["GoMod"]).read_text(encoding="utf-8")
        libraries = re.findall(r"(k8s\.io/\S+) v0\.0\.0\s", theirs)
        settings = re.findall(r"^(?:go|godebug) .*$", theirs, re.MULTILINE)
        lab = release_of(DEFAULT_KUBERNETES)
        lines = ["module lab/kubernetes", *settings, f"require {KUBERNETES} v{version}", "replace ("]
        lines += [f"{library} => {library} v0.{version.partition('.')[2]}" for library in libraries]
        _write(module, [*lines, ")", "tool (", *kubernetes(lab).packages, *agnhost(lab).packages, ")"])
        for candidate in MODULES.glob(f"{module.name}-*"):
            shutil.rmtree(candidate)  # this version supersedes its release candidate
    return module


def pin_e2e(release: Release) -> None:
    """Create the Go module of a release's test suites. It extends that of Kubernetes, to share compiled packages."""
    suites, base = e2e_suites(release), kubernetes(release).module
    if not suites.module.is_dir():
        requirements = (base / "go.mod").read_text(encoding="utf-8").replace("lab/kubernetes", "lab/e2e")
        lines = [requirements, "tool (", *suites.packages, *e2e_tools(release).packages, ")"]
        _write(suites.module, lines, {"go.sum": (base / "go.sum").read_text(encoding="utf-8")})
        for candidate in MODULES.glob(f"{suites.module.name}-*"):
            shutil.rmtree(candidate)


def pin_companion(component: Component) -> None:
    """Create a component's Go module from that of another version, unless it exists."""
    if component.module.is_dir():
        return
    other = next(MODULES.glob(f"{component.name}-[0-9]*"))
    before, now = re.escape(other.name.partition("-")[2]), component.version

    def renewed(path: Path) -> str:
        return re.sub(rf"(?<![\d.]){before}(?![\d.])", now, path.read_text(encoding="utf-8"))

    # Resolve the dependencies again, because those of the other version could be too new.
    lines = [line for line in renewed(other / "go.mod").splitlines() if " v" not in line or f" v{now}" in line]
    _write(component.module, lines, {path.name: renewed(path) for path in other.glob("*.go")})
    for link in filter(Path.is_symlink, other.glob("*.go")):  # all versions share the lab's own source
        (component.module / link.name).unlink()
        (component.module / link.name).symlink_to(link.readlink())


def _write(module: Path, lines: Iterable[str], files: dict[str, str] | None = None) -> None:
    """Create a module's directory atomically, including what `go mod tidy` adds."""
    with tempfile.TemporaryDirectory(dir=MODULES) as folder:
        for name, text in {"go.mod": "\n".join(lines), **(files or {})}.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        run(["go", "mod", "tidy"], cwd=Path(folder), env=go_environment(Path(folder)))
        shutil.copytree(folder, module)
