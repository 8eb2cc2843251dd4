# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A service for control planes that approves the kubelets' serving certificate signing requests (CSRs).

Kubernetes does not approve these CSRs itself. Their SANs are compared with a list of nodes that cluster.yml writes to
this host. The addresses that a node reports are not trusted, because the same CA signs the API server certificates.

The addons role installs this file as a standalone script, so it must not import anything from the collection.
"""

# It runs as a service, without AnsibleModule.
# pylint: disable=ansible-bad-function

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
"""The files that the role installs. The service exits when PROGRAM is deleted."""

ADMIN = "/etc/kubernetes/admin.conf"
REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
# Each watch starts by listing all CSRs, so a pending one is evaluated again.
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

# The signer's Go parsers skip text around a PEM block and extra elements in a sequence. To rule out that they read a
# CSR differently than this script, only the exact structure of a kubelet's CSR is accepted.
PEM = re.compile(r"-----BEGIN CERTIFICATE REQUEST-----\n((?:[A-Za-z0-9+/=]+\n)+)-----END CERTIFICATE REQUEST-----\n?")


def elements(der: bytes) -> Iterator[tuple[int, bytes]]:
    """Tag and content of each DER element. Raises ValueError if one is truncated or its length is not minimal."""
    while der:
        length, start = int.from_bytes(der[1:2], "big"), 2
        if length & 0x80:
            start += length & 0x7F
            length = int.from_bytes(der[2:start], "big")
            if length < 0x80 or der[2] == 0:
                raise ValueError("it is not DER-encoded")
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


def parse_csr(pem: str) -> tuple[dict[bytes, str], list[str]]:
    """The subject and the SANs of a CSR. Raises ValueError if it requests anything else."""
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
    extension_id, *_critical, value = fields(extension, [IDENTIFIER, OCTETS], [IDENTIFIER, BOOLEAN, OCTETS])
    if (kind, extension_id) != (EXTENSIONS, ALTERNATIVE_NAMES):
        raise ValueError("it has an extension other than subjectAltName")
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
            raise ValueError("its subject has a duplicate attribute")
        subject[identifier] = text.decode()
    return subject


def _name(tag: int, name: bytes) -> str:
    if tag == IP_ADDRESS:
        return str(ipaddress.ip_address(name))
    if tag != DNS_NAME:
        raise ValueError("it has a SAN that is neither a DNS name nor an IP address")
    return name.decode("ascii")


def refusal(spec: Mapping[str, Any], nodes: Mapping[str, Sequence[str]]) -> str:
    """Why a CSR must not be approved, or "" if it may be. `nodes` maps each node name to its addresses."""
    user = str(spec.get("username"))
    name = user[len(NODE) :]
    if not user.startswith(NODE) or NODES not in spec.get("groups", ()):
        return "only kubelets may request a serving certificate"
    if name not in nodes:
        return "the node is unknown; add it to the inventory and run cluster.yml"
    usages = set(spec.get("usages", ()))
    if not {"server auth"} <= usages <= USAGES:
        return f"it has invalid key usages: {', '.join(sorted(usages - USAGES)) or 'server auth is missing'}"
    try:
        subject, names = parse_csr(base64.b64decode(spec["request"]).decode())
    except (ValueError, KeyError) as error:
        return f"it is not a valid kubelet CSR: {error}"
    if subject != {ORGANIZATION: NODES, COMMON_NAME: user}:
        return "its subject does not match the requesting node"
    foreign_sans = set(names) - {name, *(str(ipaddress.ip_address(one)) for one in nodes[name])}
    return f"its SANs do not match the node: {', '.join(sorted(foreign_sans))}" if foreign_sans or not names else ""


def consider(request: dict[str, Any], nodes: Mapping[str, Sequence[str]]) -> str:
    """Approve a CSR if it is valid and still pending. Return the line to log, or ""."""
    if (request.get("status") or {}).get("conditions"):
        return ""
    description = f"CSR {request['metadata']['name']} from {request['spec'].get('username')}"
    reason = refusal(request["spec"], nodes)
    if reason:
        return f"did not approve {description}: {reason}"
    message = "All SANs belong to the requesting node."
    approved = {"type": "Approved", "status": "True", "reason": "OwnNames", "message": message}
    # The update includes the resourceVersion, so it cannot approve a different CSR with the same name.
    path = f"{REQUESTS}/{request['metadata']['name']}/approval"
    document = json.dumps({**request, "status": {"conditions": [approved]}})
    argv = ["kubectl", "--kubeconfig", ADMIN, "replace", "--raw", path, "-f", "-"]
    result = subprocess.run(argv, input=document, capture_output=True, text=True, timeout=60, check=False)
    if result.returncode == 0:
        return f"approved {description}"
    if "Conflict" in result.stderr:  # another control plane was faster
        return ""
    return f"could not approve {description}: {result.stderr.strip()}"


def watch() -> None:
    """Watch CSRs for two minutes, and approve the valid ones."""
    argv = ["kubectl", "--kubeconfig", ADMIN, "get", "--raw", WATCH]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as events:
        for line in events.stdout or ():
            event = json.loads(line)
            if event["type"] in ("ADDED", "MODIFIED"):
                with open(SERVED_NODES, encoding="utf-8") as file:
                    log_line = consider(event["object"], json.load(file))
                if log_line:
                    log_once(log_line)


@lru_cache(maxsize=1000)
def log_once(log_line: str) -> None:
    """Log a line to the journal. The cache suppresses repeats, because each watch lists all CSRs again."""
    sys.stdout.write(f"{log_line}\n")
    sys.stdout.flush()


def main() -> None:
    """Run until this script is deleted. Wait while the host has no admin.conf yet."""
    while os.path.exists(PROGRAM):
        if os.path.exists(ADMIN):
            watch()
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    main()
