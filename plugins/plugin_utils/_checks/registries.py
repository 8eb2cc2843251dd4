# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks kube_registries and kube_trusted_cas.

Messages quote only valid names and keys, because invalid ones may contain a password.
"""

import re
import ssl
from collections.abc import Iterator, Mapping
from functools import lru_cache

from ...module_utils._pki import trust_store, x509
from ...module_utils._runtime import registry_access
from ...module_utils._runtime.registry_access import KEYS, Access
from .._inventory.model import Inventory
from .._inventory.spelling import closest
from . import authorities
from .common import Rule, about, is_host, is_url
from .findings import Finding

VARIABLE, TRUSTED_CAS = "kube_registries", "kube_trusted_cas"

_NAME = re.compile(r"([^:]+)(?::([1-9][0-9]{0,4}))?")
_DOCKER_HUB_ALIASES = ("index.docker.io", "hub.docker.com")
_PUBLIC_KEYS = ("username", "ca", "client_cert")
_PEM_MARKER = re.compile(r"-----(BEGIN|END) [A-Z ]+-----")
_PEM_FIX = "provide the PEM content instead of a path, for example with lookup('file', PATH)"

Problem = tuple[str, str, str]
"""A code, a message and a fix."""


def secret_parts(value: object) -> list[object]:
    """The parts of the variable that no finding may contain. Registry names are public: they are in image names."""
    if not isinstance(value, Mapping):
        return []  # the type check rejects this value without quoting it
    parts: list[object] = []
    for entry in value.values():
        items = entry.items() if isinstance(entry, Mapping) else [("", entry)]
        texts = [str(item) for key, item in items if key not in _PUBLIC_KEYS]
        parts += [authorities.secret_parts(text) if _PEM_MARKER.search(text) else text.split() for text in texts]
    return parts


def check_registries(inventory: Inventory) -> Iterator[Finding]:
    """Check each registry's name, credentials and certificates, and report its first problem."""
    for host in inventory.holders(VARIABLE):
        for number, (name, entry) in enumerate(inventory.mapping(VARIABLE, host).items(), 1):
            problem = next(_problems(number, name, entry), None)
            if problem:
                code, message, fix = problem
                yield about(inventory, code, VARIABLE, message, fix, host, observed="")


def _problems(number: int, name: str, entry: object) -> Iterator[Problem]:
    match = _NAME.fullmatch(name)
    if not (match and is_host(match[1]) and int(match[2] or 0) <= 65535):
        fix = "spell it as in an image name: in lower case, without a scheme, path or wildcard"
        yield "E0720", f"the name of entry {number} is not of the form host[:port]", fix
    elif name in _DOCKER_HUB_ALIASES:
        yield "E0720", f"containerd does not pull from {name}", "use docker.io for Docker Hub"
    elif not isinstance(entry, Mapping) or not entry:
        yield (
            "E0721",
            f"entry {number} is empty or not a dict",
            f"configure each registry with one or more of {', '.join(KEYS)}",
        )
    else:
        yield from _key_problems(name, entry)
        yield from _credential_problems(name, entry)
        yield from _certificate_problems(name, entry)


def _key_problems(name: str, entry: Mapping[str, object]) -> Iterator[Problem]:
    for number, (key, value) in enumerate(entry.items(), 1):
        if key not in KEYS:
            similar = closest(key, KEYS)
            hint = f"did you mean {similar}? The" if similar else "the"
            yield "E0721", f"key {number} of {name} is unknown", f"{hint} keys are {', '.join(KEYS)}"
        elif not (isinstance(value, str) and value.strip()):
            yield "E0721", f"{key} of {name} is empty or not a string", "use a non-empty, quoted string"
    for pair in (("username", "password"), ("client_cert", "client_key")):
        for present, absent in (pair, pair[::-1]):
            if present in entry and absent not in entry:
                yield "E0721", f"{name} has {present} but no {absent}", "set both or neither"


def _credential_problems(name: str, entry: Mapping[str, object]) -> Iterator[Problem]:
    if ":" in str(entry.get("username")):
        yield "E0722", f"username of {name} contains a colon", "set username and password as separate keys"
    if str(entry.get("password")).lstrip().startswith("$ANSIBLE_VAULT;"):
        yield "E0722", f"password of {name} was not decrypted", "put the tag !vault before the encrypted text"


def _certificate_problems(name: str, entry: Mapping[str, object]) -> Iterator[Problem]:
    (access,) = registry_access.parse({name: entry})
    if "ca" in entry and not (access.ca and _loads(Access(name, ca=access.ca))):
        yield "E0723", f"ca of {name} is not a PEM certificate", _PEM_FIX
    if "client_cert" not in entry:
        return
    if "CERTIFICATE-----" not in access.client:
        yield "E0723", f"client_cert of {name} is not a PEM certificate", _PEM_FIX
    elif re.search("BEGIN ENCRYPTED|,ENCRYPTED", str(entry["client_key"])):
        yield (
            "E0723",
            f"client_key of {name} has a passphrase",
            "decrypt it with openssl pkey, and protect it with ansible-vault instead",
        )
    elif "PRIVATE KEY-----" not in access.client:
        yield "E0723", f"client_key of {name} is not a PEM private key", _PEM_FIX
    elif not _loads(Access(name, client=access.client)):
        problem = f"client_cert and client_key of {name} are not a valid pair"
        yield "E0723", problem, "use the key that the certificate was issued for"


@lru_cache(maxsize=64)  # hosts usually share their registries
def _loads(access: Access) -> bool:
    try:
        registry_access.tls_context(access)
    except ssl.SSLError:
        return False
    return True


def check_http_mirrors(inventory: Inventory) -> Iterator[Finding]:
    """Warn if a private registry is used as a mirror over plain HTTP, where its credentials are not sent."""
    for host in inventory.holders(VARIABLE):
        lists = [urls for urls in inventory.mapping("kube_registry_mirrors", host).values() if isinstance(urls, list)]
        urls = [url for urls in lists for url in map(str, urls) if is_url(url) and url.startswith("http://")]
        servers = {url.split("/")[2].rpartition("@")[2].lower() for url in urls}
        for name in sorted(servers.intersection(inventory.mapping(VARIABLE, host))):
            problem = f"{name} is a mirror with an http URL, so its credentials and certificates are not used"
            yield about(inventory, "W0724", VARIABLE, problem, "use https in kube_registry_mirrors", host, observed="")


def check_trusted_cas(inventory: Inventory) -> Iterator[Finding]:
    for host in inventory.hosts:
        text = inventory.text(TRUSTED_CAS, host)
        certificates = x509.certificates(text)
        is_complete = "".join(certificates).isascii() and 0 < len(_PEM_MARKER.findall(text)) == 2 * len(certificates)
        if "PRIVATE KEY" in text:
            yield about(inventory, "E0723", TRUSTED_CAS, "contains a private key", "remove the key", host, observed="")
        elif text.strip() and not (is_complete and _loads(Access("", ca="".join(trust_store.anchors(text).values())))):
            problem = "is not a sequence of valid PEM certificates"
            yield about(inventory, "E0723", TRUSTED_CAS, problem, _PEM_FIX, host, observed="")


INVENTORY_RULES = (Rule("E0720", check_registries), Rule("E0723", check_trusted_cas), Rule("W0724", check_http_mirrors))
