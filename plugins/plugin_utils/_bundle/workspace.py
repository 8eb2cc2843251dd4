# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What all parts of a build share: its directories, programs, downloads and errors."""

import os
import re
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from ...module_utils._core import log_lines
from ...module_utils._core.disk import sha256_of
from ...module_utils._core.errors import QuorumError
from ...module_utils._core.runner import Result
from ...module_utils._host import download
from ...module_utils._host.files import redact

_CA_VARIABLE = "SSL_CERT_FILE"
_QUERY = re.compile(r"(://[^\s?]+)\?\S+")


@dataclass(frozen=True)
class Workspace:
    """Everything in `root` goes into the bundle. `scratch` is private to the user, and may hold credentials."""

    root: Path
    scratch: Path
    report: Callable[[str], None]
    warn: Callable[[str], None]
    cas: str = ""  # PEM text, trusted in addition to this machine's CAs

    def ca_file(self, base: str = "") -> Path:
        """A file with `cas`, and with the certificates in the file `base` or else in this machine's trust store."""
        path, source = self.directory() / "ca.crt", base or ssl.get_default_verify_paths().cafile
        path.write_bytes((Path(source).read_bytes() if source else b"") + f"\n{self.cas}".encode())
        return path

    @contextmanager
    def trusting(self) -> Iterator[None]:
        """Make Python and skopeo trust `cas`. apt has its own setting."""
        previous = os.environ.get(_CA_VARIABLE)
        if self.cas:
            os.environ[_CA_VARIABLE] = str(self.ca_file())
        try:
            yield
        finally:
            os.environ.pop(_CA_VARIABLE, None)
            if previous is not None:
                os.environ[_CA_VARIABLE] = previous

    def directory(self) -> Path:
        return Path(tempfile.mkdtemp(dir=self.scratch))

    def write(self, member: str, content: bytes) -> str:
        self._target(member).write_bytes(content)
        return member

    def move(self, source: Path, member: str) -> str:
        shutil.move(source, self._target(member), shutil.copyfile)
        return member

    def add_package(self, source: Path, name: str) -> str:
        return self.move(source, pool_path(sha256_of(source), name))

    def download(self, url: str, sha256: str = "") -> Path:
        path = self.directory() / "download"
        try:
            actual = download.fetch_digest(url, str(path))
        except (OSError, ValueError) as error:
            raise unavailable(public_url(url), str(error)) from error
        if sha256 and actual != sha256:
            reason = f"its digest is sha256:{actual}, but sha256:{sha256} is expected"
            raise unavailable(public_url(url), reason, "check the URL and the checksum in the inventory")
        return path

    def _target(self, member: str) -> Path:
        (self.root / member).parent.mkdir(parents=True, exist_ok=True)
        return self.root / member


def pool_path(sha256: str, name: str) -> str:
    """The name is reduced to what a ustar header and the reader accept."""
    return f"packages/pool/{sha256}/" + re.sub(r"^\W|[^\w.+~-]", "_", name[-100:], flags=re.ASCII)


def public_url(url: str) -> str:
    """The URL without user information and query, which may be secret."""
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}{parts.path}"


def public_text(text: str) -> str:
    """The text without the secrets in its URLs."""
    return _QUERY.sub(r"\1", redact(text))


def unavailable(
    item: str, reason: str, fix: str = "check its source in the inventory, and this machine's network and proxy"
) -> QuorumError:
    reason = log_lines.sanitized(public_text(reason), 700)
    return QuorumError("E2449", f"cannot add {item} to the bundle: {reason}", fix)


def run(
    argv: Sequence[str | Path], stdin: str = "", env: Mapping[str, str] | None = None, cwd: Path | None = None
) -> Result:
    """Unlike the hosts' runner, this keeps the proxy settings. `stdout` has the exact bytes, see `os.fsencode`."""
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": "", **(env or {})}
    done = subprocess.run(argv, input=stdin.encode(), env=environment, cwd=cwd, capture_output=True, check=False)
    return Result(done.returncode, os.fsdecode(done.stdout), done.stderr.decode(errors="replace"))
