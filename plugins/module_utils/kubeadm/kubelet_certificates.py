# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A program for control planes that approves the certificates with which kubelets serve, also when they renew them.

Kubernetes signs them only if somebody says that the names in them belong to the node. A file on this host says it: what
a node tells about itself does not count, because the same CA signs the certificates of API servers. The role addons
installs this text, so it imports nothing of the collection.
"""

from __future__ import annotations

import base64
import ipaddress
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any

PROGRAM, SERVED_NODES = (f"/usr/local/lib/quorum-kubelet-certificates.{ending}" for ending in ("py", "json"))
UNITS = "/etc/systemd/system"
SERVICE = f"{UNITS}/quorum-kubelet-certificates.service"
FILES = (PROGRAM, SERVED_NODES, f"{UNITS}/multi-user.target.wants/quorum-kubelet-certificates.service", SERVICE)
"""What the role installs. Without its file the program ends by itself."""

ADMIN = "/etc/kubernetes/admin.conf"
REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
# Each watch begins with all requests that there are, so one that had to wait is looked at again.
WATCH = f"{REQUESTS}?watch=true&timeoutSeconds=120&fieldSelector=spec.signerName%3Dkubernetes.io%2Fkubelet-serving"
PAUSE_SECONDS = 5.0

NODES, NODE = "system:nodes", "system:node:"
USAGES = {"digital signature", "key encipherment", "server auth"}

# Object identifiers and tags in requests (RFC 2986, RFC 5280).
ORGANIZATION, COMMON_NAME = bytes.fromhex("55040a"), bytes.fromhex("550403")
EXTENSIONS, ALTERNATIVE_NAMES = bytes.fromhex("2a864886f70d01090e"), bytes.fromhex("551d11")
DNS_NAME, IP_ADDRESS = 0x82, 0x87
BOOLEAN, INTEGER, BITS, OCTETS, IDENTIFIER, SEQUENCE, SET, ATTRIBUTES = 0x01, 0x02, 0x03, 0x04, 0x06, 0x30, 0x31, 0xA0
UTF8_STRING, PRINTABLE_STRING = 0x0C, 0x13

# Kubernetes signs what Go's parsers read. They skip text around a PEM block and surplus elements of a sequence. So only
# the exact form of a kubelet's request is accepted here, which no two parsers read differently.
PEM = re.compile(r"-----BEGIN CERTIFICATE REQUEST-----\n((?:[A-Za-z0-9+/=]+\n)+)-----END CERTIFICATE REQUEST-----\n?")


def elements(der: bytes) -> Iterator[tuple[int, bytes]]:
    """Tag and content of each DER element. Raises ValueError if one is truncated or its length is not minimal."""
    while der:
        length, start = int.from_bytes(der[1:2], "big"), 2
        if length & 0x80:
            start += length & 0x7F
            length = int.from_bytes(der[2:start], "big")
            if length < 0x80 or der[2] == 0:
                raise ValueError("it is not DER")
        if start + length > len(der):
            raise ValueError("it is truncated")
        yield der[0], der[start : start + length]
        der = der[start + length :]


def fields(der: bytes, *shapes: Sequence[int]) -> list[bytes]:
    """The contents of the elements. Raises ValueError unless their tags are exactly those of one of the shapes."""
    found = list(elements(der))
    if [tag for tag, _content in found] not in map(list, shapes):
        raise ValueError("it has missing or unexpected fields")
    return [content for _tag, content in found]


def asked(pem: str) -> tuple[dict[bytes, str], list[str]]:
    """The subject and the names of a certificate request. Raises ValueError if it asks for anything else."""
    block = PEM.fullmatch(pem)
    if not block:
        raise ValueError("it is not exactly one PEM block")
    (request,) = fields(base64.b64decode(block[1].replace("\n", ""), validate=True), [SEQUENCE])
    information, _algorithm, _signature = fields(request, [SEQUENCE, SEQUENCE, BITS])
    _version, subject, _key, attributes = fields(information, [INTEGER, SEQUENCE, SEQUENCE, ATTRIBUTES])
    (attribute,) = fields(attributes, [SEQUENCE])
    kind, values = fields(attribute, [IDENTIFIER, SET])
    (extensions,) = fields(values, [SEQUENCE])
    (extension,) = fields(extensions, [SEQUENCE])
    inner, *_critical, value = fields(extension, [IDENTIFIER, OCTETS], [IDENTIFIER, BOOLEAN, OCTETS])
    if (kind, inner) != (EXTENSIONS, ALTERNATIVE_NAMES):
        raise ValueError("it has other extensions than names")
    (names,) = fields(value, [SEQUENCE])
    return _subject(subject), [_name(tag, name) for tag, name in elements(names)]


def _subject(der: bytes) -> dict[bytes, str]:
    subject = {}
    for tag, relative_name in elements(der):
        (part,) = fields(relative_name, [SEQUENCE])
        identifier, text = fields(part, [IDENTIFIER, UTF8_STRING], [IDENTIFIER, PRINTABLE_STRING])
        if tag != SET:
            raise ValueError("its subject is malformed")
        if identifier in subject:
            raise ValueError("its subject has a part twice")
        subject[identifier] = text.decode()
    return subject


def _name(tag: int, name: bytes) -> str:
    if tag == IP_ADDRESS:
        return str(ipaddress.ip_address(name))
    if tag != DNS_NAME:
        raise ValueError("it has names that are neither DNS names nor addresses")
    return name.decode("ascii")


def refusal(spec: Mapping[str, Any], nodes: Mapping[str, Sequence[str]]) -> str:
    """Why a request must not be approved, "" if it may be. `nodes` has the addresses of each node by its name."""
    user = str(spec.get("username"))
    name = user[len(NODE) :]
    if not user.startswith(NODE) or NODES not in spec.get("groups", ()):
        return "only kubelets may ask for such a certificate"
    if name not in nodes:
        return "cluster.yml has not seen this node yet"
    usages = set(spec.get("usages", ()))
    if not {"server auth"} <= usages <= USAGES:
        return f"it is also for {', '.join(sorted(usages - USAGES)) or 'something else than serving'}"
    try:
        subject, names = asked(base64.b64decode(spec["request"]).decode())
    except (ValueError, KeyError) as error:
        return f"it is not what a kubelet asks for: {error}"
    if subject != {ORGANIZATION: NODES, COMMON_NAME: user}:
        return "its subject is not this node"
    others = set(names) - {name, *(str(ipaddress.ip_address(one)) for one in nodes[name])}
    return f"it has names of others: {', '.join(sorted(others))}" if others or not names else ""


def consider(request: dict[str, Any], nodes: Mapping[str, Sequence[str]]) -> str:
    """Approve a request if that is right and nobody has decided yet; what to note about it."""
    if (request.get("status") or {}).get("conditions"):
        return ""
    about = f"{request['metadata']['name']} of {request['spec'].get('username')}"
    reason = refusal(request["spec"], nodes)
    if reason:
        return f"did not approve {about}: {reason}"
    message = "The names in it are those of the node that asks."
    approved = {"type": "Approved", "status": "True", "reason": "OwnNames", "message": message}
    # With the version of the object that was read, so another one of this name is not approved.
    path = f"{REQUESTS}/{request['metadata']['name']}/approval"
    document = json.dumps({**request, "status": {"conditions": [approved]}})
    argv = ["kubectl", "--kubeconfig", ADMIN, "replace", "--raw", path, "-f", "-"]
    done = subprocess.run(argv, input=document, capture_output=True, text=True, timeout=60, check=False)
    if done.returncode == 0:
        return f"approved {about}"
    if "Conflict" in done.stderr:  # another control plane was faster
        return ""
    return f"could not approve {about}: {done.stderr.strip()}"


def watch() -> None:
    """Look at all requests for two minutes."""
    argv = ["kubectl", "--kubeconfig", ADMIN, "get", "--raw", WATCH]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as events:
        for line in events.stdout or ():
            event = json.loads(line)
            if event["type"] in ("ADDED", "MODIFIED"):
                with open(SERVED_NODES, encoding="utf-8") as file:
                    note = consider(event["object"], json.load(file))
                if note:
                    say(note)


@lru_cache(maxsize=1000)
def say(note: str) -> None:
    """Write to the journal, but not the same again: each watch begins with all requests."""
    sys.stdout.write(f"{note}\n")
    sys.stdout.flush()


def main() -> None:
    """Work until the program is removed. Before there is a cluster, wait for it."""
    while os.path.exists(PROGRAM):
        if os.path.exists(ADMIN):
            watch()
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    main()
