# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The credentials and certificates of a private registry, and the URLs that they may be sent to."""

from __future__ import annotations

import base64
import re
import ssl
import tempfile
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from .._host import tls

KEYS = ("username", "password", "ca", "client_cert", "client_key")
"""The keys of an entry in kube_registries."""


@dataclass(frozen=True)
class Access:
    """How to access one registry. `auth` is ``USER:PASSWORD`` in base64; `client` is a certificate and key in PEM."""

    name: str
    auth: str = field(default="", repr=False)
    ca: str = ""
    client: str = field(default="", repr=False)

    @property
    def url(self) -> str:
        return registry_url(self.name)

    @property
    def headers(self) -> dict[str, str]:
        return {"Authorization": f"Basic {self.auth}"} if self.auth else {}


def registry_url(name: str) -> str:
    """The server behind the registry name in an image reference."""
    return "https://registry-1.docker.io" if name == "docker.io" else f"https://{name}"


def parse(registries: Mapping[str, object]) -> list[Access]:
    """The entries of kube_registries."""
    return [_access(name, entry) for name, entry in registries.items() if isinstance(entry, Mapping)]


def _access(name: str, entry: Mapping[str, object]) -> Access:
    username, password, ca, certificate, key = (str(entry.get(key) or "") for key in KEYS)
    # A value that was piped into ansible-vault usually ends with a newline.
    login = ":".join(part.rstrip("\r\n") for part in (username, password))
    auth = base64.b64encode(login.encode()).decode() if password else ""
    return Access(name, auth, _pem(ca, "CERTIFICATE"), _pem(certificate, "CERTIFICATE") + _pem(key, "PRIVATE KEY"))


def _pem(text: str, label: str) -> str:
    """The PEM blocks of one type, without the text around them, indentation or carriage returns."""
    blocks = re.findall(rf"-----BEGIN [A-Z ]*{label}-----[A-Za-z0-9+/=\s]+-----END [A-Z ]*{label}-----", text, re.ASCII)
    return "".join(f"{line.strip()}\n" for block in blocks for line in block.splitlines())


def for_url(registries: Iterable[Access], url: str) -> Access | None:
    """The registry that matches this URL's scheme, host and port. Plain http URLs never match."""
    return next((access for access in registries if _origin(access.url) == _origin(url)), None)


def _origin(url: str) -> tuple[str, str]:
    parts = urlsplit(url)
    return parts.scheme, parts.netloc.rpartition("@")[2].lower().removesuffix(":443")


def tls_context(access: Access) -> ssl.SSLContext:
    """A context with the registry's CA and client certificate. Raises ssl.SSLError if one of them is invalid."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # Like containerd, accept an intermediate CA as the trust anchor, and require a SAN.
    context.verify_flags |= tls.PARTIAL_CHAIN
    context.hostname_checks_common_name = False
    if access.ca:
        context.load_verify_locations(cadata=access.ca)
    if access.client:
        with tempfile.NamedTemporaryFile("w", encoding="ascii") as file:  # mode 0600; ssl reads keys only from files
            file.write(access.client)
            file.flush()
            context.load_cert_chain(file.name, password="")  # without a password, OpenSSL would prompt for one
    return context
