# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Renders Helm charts and downloaded manifests for kubectl. Every download is verified by its checksum."""

from __future__ import annotations

import contextlib
import json
import os
import platform
import re
import shutil
import tarfile
import tempfile
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .._api import objects
from .._api.kubectl import Kubectl
from .._core import log_lines
from .._core.architectures import ARCHITECTURES
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.runner import Runner
from .._host.download import fetch_verified

CACHE_DIR = "/var/cache/quorum.kubernetes"
"""The download cache, which lets later runs compute a diff without downloading again."""

#: Hardened hosts mount /var and /tmp with noexec. This is where the collection installs its other binaries.
EXECUTABLE_DIR = "/usr/local/bin"

# SHA-256 digests of upstream releases by URL suffix. Earlier defaults stay, for inventories and bundles that have them.
KNOWN_DIGESTS: dict[str, str] = {
    "v3.32.1/manifests/calico-vxlan.yaml": "c2ab4f9a4ecde01d66e6f040d6745cd7f174d5ded573164c809ffb9f40a9d566",
    "v3.32.4/manifests/calico-vxlan.yaml": "42c67e4e268543ccc9b23bcf577315a5196c4abb08c0d7be25b35debae24c837",
    "v3.33.0/manifests/calico-vxlan.yaml": "202d70b43e38b60ebc60736c96e64e6de683053aab2e89da84ea9d904a9ef24c",
    "v3.33.1/manifests/calico-vxlan.yaml": "7ef10527bef51afbaa0f1e2fbc8bd572200de51cd86484172bb2202a678d4e1c",
    "cilium-1.20.5.tgz": "0c7592eb75179ecf46dd3ec22145916f0164c4401214ea15afb5b230b1d11a21",
    "cilium-1.20.6.tgz": "f7039072dc5b78e038aa6327deb37f6e74f9a0a659b9a2113e9616aab750d46a",
    "helm-v4.3.0-linux-amd64.tar.gz": "86584a54def73570558f66f5111cc53dfed56689637ae32c1201205d494f54fb",
    "helm-v4.3.0-linux-arm64.tar.gz": "31c5794dd55c66a51e6b7d2e2ac7a114ae8b1de41ff1d9ba51748ac973b06a08",
    "helm-v4.3.3-linux-amd64.tar.gz": "6cdf79e68da335e67f615c89c9ff090ff4733dbfef5ee8fd5f93ffbdd7460656",
    "helm-v4.3.3-linux-arm64.tar.gz": "4df87b2eb63600185b960efb3eb16524e4cc50a0165555943639fae4ca462637",
    "v1.38.0/kompose-linux-amd64": "65a6a720605bead3964e8b22d423a0763de451a236fe03de902e366cf3d9c147",
    "v1.38.0/kompose-linux-arm64": "24faf6212ec34d325e4724118098d34b9dd321cda2d9ca22efa0f04cdb909894",
    "kustomize_v5.8.1_linux_amd64.tar.gz": "029a7f0f4e1932c52a0476cf02a0fd855c0bb85694b82c338fc648dcb53a819d",
    "kustomize_v5.8.1_linux_arm64.tar.gz": "0953ea3e476f66d6ddfcd911d750f5167b9365aa9491b2326398e289fef2c142",
    "kustomize_v5.8.3_linux_amd64.tar.gz": "cb9e31198d3f63b44848bd0afc4c8efc56e6cfef9c93a4a39a211940e6decd61",
    "kustomize_v5.8.3_linux_arm64.tar.gz": "9867b76482cfc6d25b546abc1d2b5a32bd137505aba640649b4b378f64f6d68f",
}
#: Marks Secrets that Cilium's chart regenerates with a new CA unless Helm's `lookup` finds them in the cluster.
_NON_IDEMPOTENT_LABEL = "cilium.io/helm-template-non-idempotent"
_DIGEST = re.compile(r"sha256:([0-9a-f]{64})")


class Archive(NamedTuple):
    """A download. `program` is the binary to extract, or "" for the file itself. `checksum` is sha256:HEX or ""."""

    url: str
    checksum: str
    program: str = ""


def helm(url: str, checksum: str) -> Archive:
    """The Helm release archive for this host's architecture."""
    return for_this_host(url, checksum, "helm")


def for_this_host(url: str, checksum: str, program: str = "") -> Archive:
    """The download with this host's architecture in place of `{arch}`."""
    machine = platform.machine()
    return Archive(url.replace("{arch}", ARCHITECTURES.get(machine, machine)), checksum, program)


def digest(archive: Archive) -> str:
    """The expected SHA-256 digest: the configured one, or that of a known release."""
    name = os.path.basename(archive.url)
    match = _DIGEST.fullmatch(archive.checksum.lower())
    known = next((sha256 for suffix, sha256 in KNOWN_DIGESTS.items() if archive.url.endswith(f"/{suffix}")), "")
    expected = match.group(1) if match else "" if archive.checksum else known
    if not expected:
        malformed = (
            f"the checksum {archive.checksum!r} for {name} is not in the format sha256:HEX (64 hexadecimal digits)"
        )
        raise QuorumError(
            "E2750",
            malformed if archive.checksum else f"no checksum is known for {name}",
            "get the checksum from a trusted source, and set it in the inventory as sha256:HEX",
        )
    return expected


def stored_name(archive: Archive) -> str:
    """The file name of the archive or its binary in the cache. It starts with the digest."""
    return f"{digest(archive)[:16]}-{archive.program or os.path.basename(archive.url)}"


def obtain(archive: Archive, directories: Sequence[str]) -> str:
    """The path of the archive or its binary. It is downloaded into the last directory if none has it.

    The download goes to a temporary file, which is renamed only after its checksum has been verified.
    """
    expected, name = digest(archive), stored_name(archive)
    for directory in directories:
        if os.path.exists(os.path.join(directory, name)):
            return os.path.join(directory, name)
    target = os.path.join(directories[-1], name)
    os.makedirs(directories[-1], mode=0o700, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directories[-1]) as scratch:
        download = os.path.join(scratch, "archive")
        setting = "the URL in the inventory"
        fetch_verified(archive.url, expected, download, setting=setting, unreachable="E2751", mismatch="E2752")
        os.replace(_extract(download, archive.program, scratch) if archive.program else download, target)
    return target


def _extract(archive: str, program: str, directory: str) -> str:
    with tarfile.open(archive, "r:gz") as release:
        found = next((one for one in release if one.isfile() and os.path.basename(one.name) == program), None)
        source = release.extractfile(found) if found else None
        if source is None:
            raise QuorumError(
                "E2753",
                f"the downloaded archive does not contain the {program} binary",
                "set its URL in the inventory to an official release archive, or to a mirror of it",
            )
        path = os.path.join(directory, program)
        with source, open(path, "wb") as target:
            shutil.copyfileobj(source, target)
            os.fchmod(target.fileno(), 0o755)
    return path


@contextlib.contextmanager
def executable(program: str) -> Iterator[str]:
    """The path of a downloaded binary, or of a temporary copy if its file system is mounted with noexec."""
    if os.access(program, os.X_OK):
        yield program
        return
    problem = f"{program} is not executable, as on a file system with noexec, and neither is a copy in {EXECUTABLE_DIR}"
    error = QuorumError("E2754", problem, f"mount {EXECUTABLE_DIR} writable and without noexec")
    if not os.access(EXECUTABLE_DIR, os.W_OK):
        raise error
    with tempfile.TemporaryDirectory(prefix=".quorum-", dir=EXECUTABLE_DIR) as directory:
        copy = shutil.copy(program, directory)
        os.chmod(copy, 0o700)
        if not os.access(copy, os.X_OK):
            raise error
        yield copy


def manifest(kubectl: Kubectl, archive: Archive, patches: Sequence[object], check_mode: bool) -> str:
    """Download and patch a manifest, and return it as YAML. Check mode does not cache the download."""
    with tempfile.TemporaryDirectory() as scratch:
        return patched(kubectl, obtain(archive, [CACHE_DIR, *([scratch] if check_mode else [])]), patches)


def patched(kubectl: Kubectl, manifest: str, patches: Sequence[object]) -> str:
    """Apply strategic merge patches to a manifest file offline, and return it as YAML."""
    with tempfile.TemporaryDirectory() as directory:
        shutil.copyfile(manifest, os.path.join(directory, "manifest.yaml"))
        kustomization = {"resources": ["manifest.yaml"], "patches": [{"patch": json.dumps(one)} for one in patches]}
        with open(os.path.join(directory, "kustomization.yaml"), "w", encoding="utf-8") as file:
            json.dump(kustomization, file)
        return kubectl.checked(["kustomize", directory]).stdout


def api_versions(kubectl: Kubectl) -> list[str]:
    """The cluster's APIs in the format of `.Capabilities.APIVersions`: group/version and group/version/Kind."""
    arguments = ["api-resources", "--no-headers"]
    result = kubectl.run_once(arguments)
    # An aggregated API that is down makes kubectl fail after it has printed all others.
    rows = [line.split() for line in (result.stdout or kubectl.checked(arguments).stdout).splitlines()]
    return sorted({name for *_unused, version, _namespaced, kind in rows for name in (version, f"{version}/{kind}")})


def render(runner: Runner, kubectl: Kubectl, program: str, chart: str, release: Json) -> str:
    """Render a chart to YAML. `release` holds the options of the kube_chart module.

    Hooks are skipped, because their Jobs would run again each time. Rendering against the cluster is several
    times slower than offline, so it is done only for charts that need `lookup`.
    """
    argv = [program, "template", release["name"], chart, "--namespace", release["namespace"], "--no-hooks"]
    argv += ["--kube-version", release["kubernetes_version"], "--values", "-"]
    argv += ["--api-versions", ",".join(api_versions(kubectl))]
    values = json.dumps(release["values"])
    offline = runner.run(argv, stdin=values, timeout=120)
    if offline.ok and _NON_IDEMPOTENT_LABEL not in offline.stdout:
        return offline.stdout
    # Without --is-upgrade, Helm rejects existing objects that are not part of a release.
    argv += ["--dry-run=server", "--is-upgrade", "--kubeconfig", release["kubeconfig"]]
    online = runner.run(argv, stdin=values, timeout=120)
    if not online.ok:
        # The last line is only a hint to use --debug.
        reason = log_lines.sanitized(online.stderr.partition("Use --debug")[0], 400) or online.reason()
        fix = "correct the chart values in the inventory"
        raise QuorumError("E2754", f"helm template failed: {reason}", fix)
    return online.stdout


def refuse_overwrite(kubectl: Kubectl, name: str, desired: Sequence[Json]) -> None:
    """Raise QuorumError if applying the objects would change a value in a ConfigMap that another tool manages."""
    config_maps = [item for item in desired if item["kind"] == "ConfigMap"]
    changed = []
    for live in filter(objects.is_unmanaged, objects.existing(kubectl, list(map(objects.reference, config_maps)))):
        data = (objects.find(live, config_maps) or {}).get("data") or {}
        changed += [
            f"{live['metadata']['name']} {_describe_change(key, value, data[key] or '')}"
            for key, value in sorted((live.get("data") or {}).items())
            if key in data and (data[key] or "") != value
        ]
    if changed:
        raise QuorumError(
            "E2766",
            f"{name} was installed by another tool; this run would overwrite its settings: {'; '.join(changed)}",
            "to keep these settings, add them to the inventory; to overwrite them, "
            "run with -e kube_overwrite_manual_changes=true",
        )


def _describe_change(key: str, before: str, after: str) -> str:
    """The key with its old and new value. Multi-line values are omitted."""
    return key if "\n" in before + after else log_lines.sanitized(f"{key}: {before!r} -> {after!r}")
