# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""helm, which renders charts and is a tool for administrators."""

from lab import archives, build, sources
from lab.cache import locked
from lab.debian import architecture


def ensure(files: str) -> dict[str, object]:
    """Add helm's release archive to the mirror at this URL, and return the variables that select it."""
    program, machine = build.programs(sources.helm()) / "helm", architecture()
    path = f"helm/v{sources.HELM}/helm-v{sources.HELM}-linux-{machine}.tar.gz"
    with locked("mirror"):
        digest = archives.publish(path, {f"linux-{machine}/helm": program})
    return {
        "kube_helm_version": sources.HELM,
        "kube_helm_archive_url": f"{files}/helm/v{{version}}/helm-v{{version}}-linux-{{arch}}.tar.gz",
        "kube_helm_archive_checksum": f"sha256:{digest}",
    }
