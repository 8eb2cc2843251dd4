# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Helm charts and downloaded manifests as text for kubectl. All that is downloaded has a known checksum."""

from __future__ import annotations

import json
import os
import platform
import re
import shutil
import tarfile
import tempfile
from collections.abc import Sequence
from typing import NamedTuple

from ..core import last_words
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner
from ..host.download import fetch_digest
from ..host.system import ARCHITECTURES
from . import objects
from .kubectl import Kubectl

STORE = "/var/cache/quorum.kubernetes"
"""Where archives stay, so that the next run can compare without a download."""

# SHA-256 of released files by the end of their address. Read in December 2026.
KNOWN: dict[str, str] = {
    "v3.32.1/manifests/calico-vxlan.yaml": "c2ab4f9a4ecde01d66e6f040d6745cd7f174d5ded573164c809ffb9f40a9d566",
    "cilium-1.20.5.tgz": "0c7592eb75179ecf46dd3ec22145916f0164c4401214ea15afb5b230b1d11a21",
    "helm-v4.3.0-linux-amd64.tar.gz": "86584a54def73570558f66f5111cc53dfed56689637ae32c1201205d494f54fb",
    "helm-v4.3.0-linux-arm64.tar.gz": "31c5794dd55c66a51e6b7d2e2ac7a114ae8b1de41ff1d9ba51748ac973b06a08",
}
#: The label of Secrets that Cilium's chart generates anew, with a new CA, unless `lookup` finds them.
_GENERATED = "cilium.io/helm-template-non-idempotent"
_DIGEST = re.compile(r"sha256:([0-9a-f]{64})")


class Archive(NamedTuple):
    """A file, and the program that is needed of it; "" for the file itself. `checksum` is sha256:HEX or ""."""

    url: str
    checksum: str
    program: str = ""


def helm(url: str, checksum: str) -> Archive:
    """The archive with helm for this machine."""
    machine = platform.machine()
    return Archive(url.replace("{arch}", ARCHITECTURES.get(machine, machine)), checksum, "helm")


def digest(archive: Archive) -> str:
    """The SHA-256 that the archive must have: the given one, or that of a known release."""
    name = os.path.basename(archive.url)
    found = _DIGEST.fullmatch(archive.checksum.lower())
    known = next((digits for end, digits in KNOWN.items() if archive.url.endswith(f"/{end}")), "")
    expected = found.group(1) if found else "" if archive.checksum else known
    if not expected:
        wrong = f"the checksum {archive.checksum!r} is not sha256: and 64 hexadecimal digits"
        raise QuorumError(
            "E2750",
            wrong if archive.checksum else f"there is no known checksum of {name}",
            "set it in the inventory, as sha256:HEX from a source that you trust",
        )
    return expected


def stored_name(archive: Archive) -> str:
    """The name under which the archive, or its program, is kept: it begins with the digest."""
    return f"{digest(archive)[:16]}-{archive.program or os.path.basename(archive.url)}"


def obtain(archive: Archive, places: Sequence[str]) -> str:
    """The path of the archive, or of its program. It is downloaded into the last place if it is in none of them.

    It appears there only when it is complete and right.
    """
    expected, name = digest(archive), stored_name(archive)
    for place in places:
        if os.path.exists(os.path.join(place, name)):
            return os.path.join(place, name)
    target = os.path.join(places[-1], name)
    os.makedirs(places[-1], mode=0o700, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=places[-1]) as work:
        new = os.path.join(work, "archive")
        try:
            seen = fetch_digest(archive.url, new)
        except OSError as error:
            fix = "check its address in the inventory, and the proxy of this host"
            raise QuorumError("E2751", f"{archive.url} cannot be downloaded: {error}", fix) from error
        if seen != expected:
            wrong = f"{archive.url} has the digest sha256:{seen}, but sha256:{expected} is expected"
            raise QuorumError("E2752", wrong, "do not use this archive until you know why")
        os.replace(_unpacked(new, archive.program, work) if archive.program else new, target)
    return target


def _unpacked(archive: str, program: str, directory: str) -> str:
    with tarfile.open(archive, "r:gz") as release:
        found = next((one for one in release if one.isfile() and os.path.basename(one.name) == program), None)
        source = release.extractfile(found) if found else None
        if source is None:
            raise QuorumError("E2753", f"the archive of {program} does not have this program")
        path = os.path.join(directory, program)
        with source, open(path, "wb") as target:
            shutil.copyfileobj(source, target)
            os.fchmod(target.fileno(), 0o755)
    return path


def manifest(kubectl: Kubectl, archive: Archive, patches: Sequence[Json], check_mode: bool) -> str:
    """The objects of a manifest from the network as YAML, with patches. In check mode it does not stay on the host."""
    with tempfile.TemporaryDirectory() as scratch:
        return patched(kubectl, obtain(archive, [STORE, *([scratch] if check_mode else [])]), patches)


def patched(kubectl: Kubectl, manifest: str, patches: Sequence[Json]) -> str:
    """The objects of a manifest as YAML, with patches (strategic merge) for some of them. Asks no API server."""
    with tempfile.TemporaryDirectory() as folder:
        shutil.copyfile(manifest, os.path.join(folder, "manifest.yaml"))
        wanted = {"resources": ["manifest.yaml"], "patches": [{"patch": json.dumps(one)} for one in patches]}
        with open(os.path.join(folder, "kustomization.yaml"), "w", encoding="utf-8") as file:
            json.dump(wanted, file)
        return kubectl.checked(["kustomize", folder]).stdout


def api_versions(kubectl: Kubectl) -> list[str]:
    """What the cluster serves, as in a chart's `.Capabilities.APIVersions`: group/version and group/version/Kind."""
    arguments = ["api-resources", "--no-headers"]
    result = kubectl.run_once(arguments)
    # An aggregated API that is down makes kubectl fail after it has printed all others.
    rows = [line.split() for line in (result.stdout or kubectl.checked(arguments).stdout).splitlines()]
    return sorted({name for *_unused, version, _namespaced, kind in rows for name in (version, f"{version}/{kind}")})


def render(runner: Runner, kubectl: Kubectl, program: str, chart: str, release: Json) -> str:
    """The objects of a chart as YAML. `release` has name, namespace, kubernetes_version, values and kubeconfig.

    Hooks are left out: they are jobs that would run again each time. helm queries the cluster only for a chart that
    needs `lookup`, because that takes several times as long.
    """
    argv = [program, "template", release["name"], chart, "--namespace", release["namespace"], "--no-hooks"]
    argv += ["--kube-version", release["kubernetes_version"], "--values", "-"]
    argv += ["--api-versions", ",".join(api_versions(kubectl))]
    values = json.dumps(release["values"])
    offline = runner.run(argv, stdin=values, timeout=120)
    if offline.ok and _GENERATED not in offline.stdout:
        return offline.stdout
    # Without --is-upgrade helm refuses objects that exist and belong to no release.
    argv += ["--dry-run=server", "--is-upgrade", "--kubeconfig", release["kubeconfig"]]
    online = runner.run(argv, stdin=values, timeout=120)
    if not online.ok:
        # The last line is only a hint at --debug.
        reason = last_words.plain(online.stderr.partition("Use --debug")[0], 400) or online.reason()
        fix = "correct the values that the inventory has for this chart"
        raise QuorumError("E2754", f"helm template failed: {reason}", fix)
    return online.stdout


def refuse_overwrite(kubectl: Kubectl, name: str, desired: Sequence[Json]) -> None:
    """Raise QuorumError if applying the objects would change a value in a ConfigMap that somebody else installed."""
    config_maps = [item for item in desired if item["kind"] == "ConfigMap"]
    changed = []
    for live in filter(objects.is_unmanaged, objects.existing(kubectl, list(map(objects.reference, config_maps)))):
        data = (objects.find(live, config_maps) or {}).get("data") or {}
        changed += [
            f"{live['metadata']['name']} {_change(key, value, data[key] or '')}"
            for key, value in sorted((live.get("data") or {}).items())
            if key in data and (data[key] or "") != value
        ]
    if changed:
        raise QuorumError(
            "E2766",
            f"{name} was not installed by this collection, and these settings would change: {'; '.join(changed)}",
            "add the chart values that keep them to the inventory, or run with -e kube_overwrite_manual_changes=true",
        )


def _change(key: str, before: str, after: str) -> str:
    """A changed key, with its values unless they are whole files."""
    return key if "\n" in before + after else last_words.plain(f"{key}: {before!r} -> {after!r}")
