# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds dnf's repository files and parses the output of dnf 4. A package is held by excluding it in these files."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._host import files
from .._host.tls import UNTRUSTED_CERTIFICATE
from . import package_manager, rpm
from .package_manager import HEADER, PREINSTALLED, Installed, Repository

DIRECTORY = "/etc/yum.repos.d"
PREFIX = "quorum-"
"""Keeps the managed repositories apart from the kubernetes.repo of a manual installation."""

PACKAGE_NAMES = {"openssh-client": "openssh-clients"}
SAMPLE_FILES = {"haproxy": "/etc/haproxy/haproxy.cfg", "keepalived": "/etc/keepalived/keepalived.conf"}
"""These packages ship example services, which would be mistaken for unmanaged configuration."""

# Docker signs its deb and rpm packages with different keys.
_RPM_KEYS = {"9DC858229FC7DD38854AE2D88D81803C0EBFCD88": "060A61C51B558A7F742B77AAC52FEB6B621E9F35"}
_EXCLUDE = re.compile(r"^excludepkgs=(.*)\n?", re.MULTILINE)
_SECTION = re.compile(r"^(\S[^\n]*):\n((?: .*\n)+)", re.MULTILINE)
# Name, architecture, version, repository and size. A long value wraps the row.
_ROW = re.compile(r"^ (\S+)\s+\S+\s+(\S+-\S+)\s+\S+\s+\d", re.MULTILINE)
_RC_LOCKED = 200


def repository_path(name: str) -> str:
    return f"{DIRECTORY}/{PREFIX}{name}.repo"


def key_path(name: str) -> str:
    return f"/etc/pki/rpm-gpg/{PREFIX}{name}.asc"


def key_package(fingerprint: str) -> str:
    """The name of an imported key in rpm's database."""
    return f"gpg-pubkey-{package_manager.normalize_fingerprint(fingerprint)[-8:].lower()}"


def adapt(repository: Repository) -> Repository:
    """The rpm counterpart of a repository in the layout of pkgs.k8s.io or Docker, so one setting serves all hosts."""
    uris = [re.sub(r"/deb/?$", "/rpm/", uri) for uri in repository.uris]
    paths = [f"{suite}/$basearch/{component}" for suite in repository.suites for component in repository.components]
    fingerprints = package_manager.fingerprints(repository.key_fingerprint)
    return repository._replace(
        uris=[f"{uri.rstrip('/')}/{paths[0]}" for uri in uris] if paths else uris,
        suites=(),
        components=(),
        key_url=re.sub(r"/deb/Release\.key$", "/rpm/repodata/repomd.xml.key", repository.key_url),
        key_fingerprint=",".join(_RPM_KEYS.get(fingerprint, fingerprint) for fingerprint in fingerprints),
    )


def repository_text(repository: Repository, preinstalled: Sequence[str]) -> str:
    lines = [
        HEADER,
        *([PREINSTALLED + " ".join(preinstalled)] if preinstalled else []),
        f"[{PREFIX}{repository.name}]",
        f"name={repository.name}",
        f"baseurl={' '.join(repository.uris)}",
        "gpgcheck=1",
        f"gpgkey=file://{key_path(repository.name)}",
        "skip_if_unavailable=0",
        "cost=500",  # preferred to another repository with the same package
    ]
    return "\n".join(lines) + "\n"


def excludes(text: str) -> set[str]:
    return set(" ".join(_EXCLUDE.findall(text)).split())


def with_excludes(text: str, names: Iterable[str]) -> str:
    """A repository file that excludes these packages too."""
    excluded = " ".join(sorted({*excludes(text), *names}))
    return f"{_EXCLUDE.sub('', text).rstrip()}\nexcludepkgs={excluded}\n" if excluded else text


def managed(disk: Disk) -> dict[str, str]:
    """The content of each managed repository file, by repository name."""
    names = (name.removeprefix(PREFIX).removesuffix(".repo") for name in disk.names(DIRECTORY))
    texts = {name: disk.read(repository_path(name)) for name in names}
    return {name: text for name, text in texts.items() if HEADER in text.splitlines()}


def held(disk: Disk) -> set[str]:
    """The packages that all managed repositories exclude."""
    lists = [excludes(text) for text in managed(disk).values()]
    return set.intersection(*lists) if lists else set()


def installed(runner: Runner, disk: Disk, names: Sequence[str]) -> dict[str, Installed]:
    """A package with two versions counts as half installed: its upgrade was interrupted."""
    found, excluded = rpm.query(runner, [PACKAGE_NAMES.get(name, name) for name in names]), held(disk)
    result = {}
    for name in names:
        if versions := found.get(PACKAGE_NAMES.get(name, name)):
            state = "i" if len(versions) == 1 or rpm.is_kernel(name) else "H"
            result[name] = Installed(("h" if name in excluded else "i") + state, versions[0])
    return result


def transaction(text: str, *titles: str) -> dict[str, str]:
    """The packages and versions in those sections of a transaction table that start with one of the titles."""
    sections = (rows for title, rows in _SECTION.findall(text) if title.startswith(titles))
    return dict(row for rows in sections for row in _ROW.findall(rows))


def was_declined(result: Result) -> bool:
    """Whether dnf resolved a transaction, and stopped only because of ``--assumeno``."""
    return "Operation aborted" in result.stderr


def lock_errors(result: Result) -> list[str]:
    is_locked = result.rc == _RC_LOCKED or "transaction lock" in result.stdout + result.stderr
    return [" ".join(result.stderr.split()) or result.reason()] if is_locked and not result.ok else []


def dnf_error(command: str, result: Result) -> QuorumError:
    """The error for a failed dnf or rpm, with a matching fix."""
    lines = [line.strip() for line in result.stderr.splitlines() if line.strip()]
    fixes = (fix for symptom, fix in _FIXES if re.search(symptom, result.stderr))
    return QuorumError(
        "E2416",
        files.redact(f"{command} failed: {' | '.join(lines[-6:]) or result.reason()}"),
        next(fixes, "run the same command on the host to see its full output"),
    )


_FIXES = (
    ("SSL certificate", UNTRUSTED_CERTIFICATE),
    ("Expired on|is not alive", "set kube_package_key_url or kube_containerd_key_url to a URL with the renewed key"),
    (
        "GPG check FAILED",
        f"the package is not signed with the expected key: correct the repository, or {package_manager.KEY_ADVICE}",
    ),
    ("nothing provides", "enable the BaseOS and AppStream repositories; RHEL needs a subscription or a mirror"),
    ("conflicts with", "remove the conflicting package if it is unused"),
    ("No space left|more space needed", "free up disk space"),
    ("Failed to download|Error downloading", "correct the URL, or make it reachable (network, DNS, proxy)"),
)
