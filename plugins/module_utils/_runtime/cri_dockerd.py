# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cri-dockerd, the CRI adapter for Docker Engine: its release archive and its systemd unit.

Each release has its own directory, and a drop-in selects one. So rolling back that file rolls back the version.
"""

from __future__ import annotations

import hashlib
import io
import os
import re
import tarfile

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._distro.package_manager import HEADER
from .._distro.package_removal import UNIT_DIRECTORIES
from .._host import download, files
from .._host.runtime import DOCKER

NAME = "cri-dockerd"
DIRECTORY = f"/opt/quorum-{NAME}"
UNIT = f"/etc/systemd/system/{DOCKER.unit}"
DROP_IN = f"{UNIT}.d/zz-quorum.conf"

# SHA-256 of the release archives. Upstream publishes none; these come from kubespray's list.
KNOWN_DIGESTS = {
    ("0.3.25", "amd64"): "adb9b9785dc10fe49107f5d9e6a62c4271d268a214b9813f5dce251afc9d78ff",
    ("0.3.25", "arm64"): "7eda6e815ed80ddf28095587038a8c48cb9af2060f7b45f9d8e68603c42caa67",
    ("0.3.26", "amd64"): "87f31c964d974cdce9c883c79b69e355c3c323e51d3a7d36cda140e6df7b8d5a",
    ("0.3.26", "arm64"): "d33e46e0d7ce28b22fdf7fa6327961cf0220ec3814fd7cc482f8cb77e7fd986a",
}

_UNIT_TEXT = f"""{HEADER}
[Unit]
Description=CRI adapter for Docker Engine
StartLimitIntervalSec=0

[Service]
Type=notify
Restart=always
RestartSec=2
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
"""
_ARGUMENTS = re.compile(r"^[ \t]*ExecStart[ \t]*=[ \t]*\S+(.*)", re.MULTILINE)
_FIX = "correct kube_cri_dockerd_archive_url and kube_cri_dockerd_archive_checksum"


def digest(checksum: str, version: str, arch: str) -> str:
    """The archive's SHA-256: from ``sha256:HEX``, or else the known one. "" if it is malformed or unknown."""
    match = re.fullmatch(r"sha256:([0-9a-f]{64})", checksum.lower())
    return match[1] if match else "" if checksum else KNOWN_DIGESTS.get((version, arch), "")


def binary(sha256: str) -> str:
    """Where the binary of this archive is installed. SELinux labels the files below /opt/*/bin as executables."""
    if not sha256:
        raise QuorumError("E2930", f"there is no valid checksum for this version and architecture of {NAME}", _FIX)
    return f"{DIRECTORY}/bin/{sha256[:16]}/{NAME}"


def install(disk: Disk, url: str, sha256: str) -> None:
    """Download and verify the archive, and extract the binary."""
    archive = download.download(url)
    if (actual := hashlib.sha256(archive).hexdigest()) != sha256:
        raise QuorumError("E2930", f"{url} has the digest sha256:{actual}, but sha256:{sha256} is expected", _FIX)
    try:
        with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
            member = tar.extractfile(f"{NAME}/{NAME}")
            content = member.read() if member else b""
    except (tarfile.TarError, KeyError, EOFError):
        content = b""
    if not content:
        raise QuorumError("E2930", f"{url} is not an archive that contains {NAME}/{NAME}", _FIX)
    files.replace(disk.path(binary(sha256)), content, lambda new: os.chmod(new, 0o755))  # noqa: S103 - a binary


def unit_files(disk: Disk, sha256: str, sandbox_image: str) -> dict[str, str]:
    """The text of each file. An unmanaged unit stays, and so do its flags. Of two equal flags, the later one counts."""
    unit = _read_unit(disk, DOCKER.unit)
    if not unit and _read_unit(disk, f"{NAME}.service"):
        fix = f"disable that unit, rename it to {DOCKER.unit} (and its socket unit likewise), and start it"
        raise QuorumError("E2933", f"{NAME} is installed as {NAME}.service, but upstream's name is {DOCKER.unit}", fix)
    command = (
        binary(sha256),
        "--streaming-bind-addr=127.0.0.1",  # only the kubelet connects to it; the default is all addresses
        "--ipv6-dual-stack",  # reports all addresses of a pod, so it suits a single stack too
        _unmanaged_arguments(disk, unit),
        f"--pod-infra-container-image={sandbox_image}",
    )
    drop_in = (
        f"{HEADER}\n[Unit]\nWants=docker.service\nAfter=docker.service\nBefore=kubelet.service\n\n"
        f"[Service]\nExecStart=\nExecStart={' '.join(filter(None, command))}\n"
    )
    return {DROP_IN: drop_in, **({} if unit and not unit.startswith(HEADER) else {UNIT: _UNIT_TEXT})}


def _read_unit(disk: Disk, name: str) -> str:
    return next(filter(None, (disk.read(f"{directory}/{name}") for directory in UNIT_DIRECTORIES)), "")


def _unmanaged_arguments(disk: Disk, unit: str) -> str:
    """The arguments that the service would have without the managed drop-in."""
    names = {name for directory in UNIT_DIRECTORIES for name in disk.names(f"{directory}/{DOCKER.unit}.d")}
    others = sorted(name for name in names - {os.path.basename(DROP_IN)} if name.endswith(".conf"))
    text = "\n".join([unit, *(_read_unit(disk, f"{DOCKER.unit}.d/{name}") for name in others)])
    joined = re.sub(r"\s*\\\n[ \t]*", " ", re.sub(r"(?m)^[ \t]*[#;].*\n", "", text))
    return "".join(_ARGUMENTS.findall(joined)[-1:]).strip()
