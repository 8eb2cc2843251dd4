# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds components with Go, and caches the binaries by recipe."""

import contextlib
import json
import os
import re
from pathlib import Path

from lab import prebuilt, system, toolchain
from lab.cache import BINARIES, fingerprint, locked, new_directory
from lab.errors import LabError
from lab.process import attempt, bound, run, tail
from lab.progress import say, step
from lab.sources import Component

MINIMUM_GO = (1, 27)
_ATTEMPTS = 3
_SELDOM_COLLECT = {"GOGC": "400", "GOMEMLIMIT": "2GiB"}  # the compiler spends much time on garbage collection
_DOWNLOAD_TROUBLE = re.compile(r"dial tcp|timeout|connection (reset|refused)|unexpected EOF|: 50[234]\b|TLS handshake")


def parse_go_version(text: str) -> tuple[int, int, int]:
    """Parse the version in the output of `go version`, or in a go.mod, which may omit the patch number."""
    found = re.search(r"\bgo ?(\d+)\.(\d+)(?:\.(\d+))?", text)
    if not found:
        raise LabError(f"`go version` printed {text.strip()!r}", "Install Go 1.27 or later")
    return int(found[1]), int(found[2]), int(found[3] or 0)


def ensure_go() -> None:
    """Put the lab's own Go first on this process's PATH, unless the machine's Go is new enough."""
    with contextlib.suppress(LabError):
        if parse_go_version(run(["go", "version"])) >= MINIMUM_GO:
            return
    os.environ["PATH"] = os.pathsep.join([str(toolchain.ensure()), *os.get_exec_path()])
    os.environ.pop("GOROOT", None)  # it would name the old Go's library


def go_environment(module: Path) -> dict[str, str]:
    """Return the environment in which `go` fetches the toolchain of a module that requires a newer one."""
    wanted = parse_go_version((module / "go.mod").read_text(encoding="utf-8"))
    own = parse_go_version(run(["go", "version"]))
    return {"GOTOOLCHAIN": f"go{'.'.join(map(str, wanted))}+auto"} if wanted > own else {}


def recipe(component: Component) -> str:
    """Return the fingerprint of a build's inputs."""
    sources = sorted(path for path in component.module.iterdir() if path.is_file())
    settings = repr((component.packages, component.linker_flags, component.tags, component.cgo, component.rename))
    return fingerprint(settings, *(path.name.encode() + b"\0" + path.read_bytes() for path in sources))


def programs(component: Component) -> Path:
    """Return the directory with the component's binaries, building them unless they are cached."""
    if component.name == "kubernetes" and component.version in prebuilt.PACKAGES:
        return prebuilt.programs(component.version)
    target = BINARIES / f"{component.name}-{component.version}-{recipe(component)}"
    if target.is_dir():
        return target
    with locked(f"build-{target.name}"):
        if not target.is_dir():
            _build(component, target)
    return target


def source(component: Component, module: str) -> Path:
    """Return the source directory of a Go module: one of the component's, or NAME@VERSION."""
    ensure_go()
    argv = ["go", "mod", "download", "-json", module]
    folder: str = json.loads(run(argv, cwd=component.module))["Dir"]
    return Path(folder)


def _build(component: Component, target: Path) -> None:
    ensure_go()
    if component.cgo:
        system.ensure(system.CGO_NEEDS)
    with step(f"Build {component.name} {component.version}", slow=True), new_directory(target) as work:
        verb = ["test", "-c", "-vet=off"] if component.tests else ["build"]
        argv = ["go", *verb, "-trimpath", "-buildvcs=false", "-ldflags", component.linker_flags]
        argv += ["-gcflags=all=-dwarf=false"]  # the linker would drop it
        argv += ["-tags", component.tags] if component.tags else []
        _go_build([*argv, "-o", f"{work}/", *component.packages], component)
        for built, wanted in component.rename.items():
            (work / built).rename(work / wanted)


def _go_build(argv: list[str], component: Component) -> None:
    """Run `go build`, and retry after a failed download. Go keeps the completed ones."""
    environment = {"CGO_ENABLED": "1" if component.cgo else "0", **_SELDOM_COLLECT, **go_environment(component.module)}
    for number in range(1, _ATTEMPTS + 1):
        result = attempt(bound(argv), cwd=component.module, env=environment)
        if result.returncode == 0:
            return
        if number == _ATTEMPTS or not _DOWNLOAD_TROUBLE.search(result.stderr):
            break
        say(f"A download failed, retrying:\n{tail(result)}")
    raise LabError(
        f"{component.name} {component.version} could not be built:\n{tail(result)}",
        "If a module could not be downloaded, see `go env GOPROXY`, then run the command again; builds are cached",
    )
