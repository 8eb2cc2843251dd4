# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Queries one specific DNS server (RFC 1035), as a pod would. The host's resolver would use other servers."""

from __future__ import annotations

import errno
import os
import socket
import struct

IPV4, IPV6, CLASS_IN = 1, 28, 1
NO_ADDRESS, NO_RESPONSE = "no address", "no response"
RECURSION_DESIRED = 0x0100
# Response codes (RFC 1035, 4.1.1).
RESPONSE_CODES = {1: "format error", 2: "server failure", 3: "no such name", 4: "not implemented", 5: "refused"}


def query(name: str, query_id: int, qtype: int = IPV4) -> bytes:
    """The query packet for the A or AAAA record of a name."""
    labels = [label.encode("idna") for label in name.strip(".").split(".")]
    encoded = b"".join(bytes([len(label)]) + label for label in labels) + b"\0"
    return struct.pack("!6H", query_id, RECURSION_DESIRED, 1, 0, 0, 0) + encoded + struct.pack("!2H", qtype, CLASS_IN)


def response_error(response: bytes, query_id: int) -> str:
    """Why this response contains no address, or "" if it has one."""
    if len(response) < 12 or struct.unpack("!H", response[:2])[0] != query_id:
        return "the response does not match the query"
    flags, _questions, answers = struct.unpack("!3H", response[2:8])
    code = flags & 0xF
    return RESPONSE_CODES.get(code, f"error {code}") if code else "" if answers else NO_ADDRESS


def lookup_error(server: str, name: str, timeout: float = 2.0, tries: int = 2, port: int = 53) -> str:
    """Why the server does not resolve the name, or "" if it does. Retries, because UDP packets can be lost."""
    family = socket.AF_INET6 if ":" in server else socket.AF_INET
    query_id = int.from_bytes(os.urandom(2), "big")
    problem = ""
    for _attempt in range(tries):
        try:
            with socket.socket(family, socket.SOCK_DGRAM) as sock:
                sock.settimeout(timeout)
                sock.connect((server, port))
                for qtype in (IPV4, IPV6):
                    sock.send(query(name, query_id, qtype))
                    problem = response_error(sock.recv(4096), query_id)
                    if problem != NO_ADDRESS:
                        break
                return problem
        except socket.timeout:
            problem = NO_RESPONSE
        except OSError as error:
            # kube-proxy rejects packets to a Service that has no ready endpoints.
            rejected = error.errno in (errno.EPERM, errno.ECONNREFUSED, errno.EHOSTUNREACH)
            problem = "connection rejected (possibly no CoreDNS pod is ready)" if rejected else str(error)
    return problem
