# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Older Kubernetes releases, which the lab downloads from conda-forge instead of compiling them."""

import hashlib
import http.client
import urllib.request
import zipfile
from io import BytesIO
from pathlib import Path

from lab.cache import BINARIES, fingerprint, locked, new_directory
from lab.debian import architecture
from lab.errors import LabError
from lab.process import run
from lab.progress import step

ARCHITECTURE = "amd64"
URL = "https://conda.anaconda.org/conda-forge/linux-64/kubernetes-{package}.conda"
#: The packages of each release, with their SHA-256.
PACKAGES = {
    "1.31.4": {
        "client-1.31.4-h6d84b8b_0": "88cc0f8eec6115f9139d5d30ebad3f3e1c67480bb327ace3e45e1853258b5a56",
        "node-1.31.4-h6d84b8b_0": "9e274292d2ea18eafc4901e1343a4efd36bb8ed441d2cdd24498a3ec4d421006",
        "server-1.31.4-h6d84b8b_0": "ff4ff75dcfa1b8642d89129c31eca5b10898364553d1e4a8815766a5e8a636f8",
    },
    "1.32.3": {
        "client-1.32.3-h6d84b8b_0": "387729132844fb0c71fce73adeb1502a05d52b1ec94299d3794b7d842e96cc0c",
        "node-1.32.3-h6d84b8b_0": "063ee1d817ee574d52bc037651c96b7dcb7c832fc228fb705bc52a88fec86786",
        "server-1.32.3-h6d84b8b_0": "2eef4c59ad4505b7b42c3e5aff72bb62fffa1d1c58f8ed8c90a339ff5f58cf6d",
    },
    "1.33.4": {
        "client-1.33.4-hc050d84_0": "70e226ee1a834aa3d9d7010cdeebc5f51f52b0c370fb34e62a8ff1c8b4af32a1",
        "node-1.33.4-hc050d84_0": "9b18045f00f969cfd1691a7744bdd536e531c80b01178b73fadfc3fc181cb8aa",
        "server-1.33.4-hc050d84_0": "a961963d4f91b4763933e3ca79fe67572a9a3a3826b1dfea4e159d0aca2f4cb9",
    },
    "1.34.3": {
        "client-1.34.3-h6950dcc_0": "1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e",
        "node-1.34.3-h6950dcc_0": "d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16",
        "server-1.34.3-h6950dcc_0": "631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907",
    },
}


def programs(version: str) -> Path:
    """Return the directory with the release's binaries, downloading them unless they are cached."""
    if architecture() != ARCHITECTURE:
        raise LabError(f"Kubernetes {version} is prebuilt only for amd64", "Choose 1.35 or later")
    target = BINARIES / f"kubernetes-{version}-{fingerprint(*PACKAGES[version].values())}"
    with locked(f"build-{target.name}"):
        if not target.is_dir():
            with step(f"Download Kubernetes {version}", slow=True), new_directory(target) as work:
                for package, digest in PACKAGES[version].items():
                    _unpack(_download(URL.format(package=package), digest), work)
    return target


def _download(url: str, pinned: str) -> bytes:
    fix = "Check the network connection, and run the command again"
    try:
        with urllib.request.urlopen(url, timeout=120) as response:  # noqa: S310 - the URL is a constant
            content = bytes(response.read())
    except (OSError, http.client.HTTPException) as error:
        raise LabError(f"{url} could not be downloaded: {error}", fix) from error
    if (found := hashlib.sha256(content).hexdigest()) != pinned:
        raise LabError(f"{url} has the checksum {found}, not {pinned}", fix)
    return content


def _unpack(package: bytes, directory: Path) -> None:
    """A conda package is a zip file whose member pkg-NAME.tar.zst has the files."""
    with zipfile.ZipFile(BytesIO(package)) as archive:
        payload = archive.extract(next(name for name in archive.namelist() if name.startswith("pkg-")), directory)
    run(["tar", "--extract", "--zstd", "--no-same-owner", "--strip-components=1", "-f", payload, "bin"], cwd=directory)
    Path(payload).unlink()
