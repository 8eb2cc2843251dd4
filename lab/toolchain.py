# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's own Go, for machines without a recent one. It is a Go module, so GOPROXY can name a mirror of it."""

import base64
import hashlib
import http.client
import os
import re
import urllib.request
import zipfile
import zlib
from io import BytesIO
from pathlib import Path

from lab.cache import CACHE, locked, new_directory
from lab.debian import architecture
from lab.errors import LabError
from lab.progress import step

VERSION = "1.27.5"
#: "Sum" of `go mod download -json golang.org/toolchain@v0.0.1-goVERSION.linux-ARCH`, which asks Go's checksum database.
SUMS = {
    "amd64": "h1:sPYjVmg/vHAi/rEghTfQ5CSKqd8QbAv6L5gH4KGPkms=",
    "arm64": "h1:xqtd9UKflCdYzddKKf91/hK230lMTqlPHPimV/aLMlw=",
}
TOOLCHAINS = CACHE / "go"
_MODULE = "golang.org/toolchain"
_ORIGIN = "https://go.dev/dl/mod"  # what "direct" in GOPROXY means for this module
_INSTALL = f"Install Go {VERSION} and put it on PATH"
_FIX = f"{_INSTALL}, or set GOPROXY to a module proxy that serves {_MODULE} without a login"


def ensure() -> Path:
    """Return the directory with the pinned `go`, installing it into the cache if necessary."""
    if architecture() not in SUMS:
        raise LabError(f"the lab has no Go for {architecture()}", _INSTALL)
    version = f"v0.0.1-go{VERSION}.linux-{architecture()}"
    target = TOOLCHAINS / VERSION
    with locked("go"):
        if not target.is_dir():
            with step(f"Install Go {VERSION} in {target}", slow=True):
                archive = _verified(_download(version), SUMS[architecture()])
                with new_directory(target) as work:
                    _unpack(archive, f"{_MODULE}@{version}/", work)
    return target / "bin"


def _download(version: str) -> bytes:
    proxies = re.split(r"[,|]", os.environ.get("GOPROXY") or "direct")
    problem = "GOPROXY names no usable proxy"
    for proxy in (_ORIGIN if entry == "direct" else entry for entry in proxies):
        if proxy == "off":
            break
        # urllib cannot use credentials in a URL, and would print them in its error.
        if re.fullmatch(r"(https?|file)://[^@]+", proxy):
            url = f"{proxy.rstrip('/')}/{_MODULE}/@v/{version}.zip"
            try:
                with urllib.request.urlopen(url, timeout=60) as response:  # noqa: S310 - the scheme is checked
                    return bytes(response.read())
            except (OSError, http.client.HTTPException) as error:
                problem = f"{url}: {error}"
    raise LabError(f"Go {VERSION} could not be downloaded: {problem}", _FIX)


def _verified(content: bytes, pinned: str) -> zipfile.ZipFile:
    """Compare the hash of go.sum: it covers file names and contents, so a proxy may repack the archive."""
    try:
        archive = zipfile.ZipFile(BytesIO(content))
        lines = [f"{hashlib.sha256(archive.read(name)).hexdigest()}  {name}\n" for name in sorted(archive.namelist())]
    except (zipfile.BadZipFile, zlib.error) as error:
        raise LabError(f"the download of Go {VERSION} is damaged: {error}", _FIX) from error
    found = "h1:" + base64.b64encode(hashlib.sha256("".join(lines).encode()).digest()).decode()
    if found != pinned:
        raise LabError(f"the download of Go {VERSION} has the checksum {found}, not {pinned}", _FIX)
    return archive


def _unpack(archive: zipfile.ZipFile, prefix: str, root: Path) -> None:
    """Restore what a module cannot contain: file modes, and nested go.mod files."""
    for member in archive.namelist():
        name = member.removeprefix(prefix)
        path = root / re.sub(r"/_go\.mod$", "/go.mod", name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(archive.read(member))
        path.chmod(0o755 if name.startswith(("bin/", "pkg/tool/")) else 0o644)
