"""DNS queries to one specific server."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import dns

NAME = "kubernetes.default.svc.cluster.local"


def test_query_packet_follows_rfc_1035() -> None:
    requests = dns.query("a.bc.", 0x1234)
    assert requests == b"\x12\x34\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00" + b"\x01a\x02bc\x00" + b"\x00\x01\x00\x01"


def answering(reply: Callable[[bytes], bytes], tries: int = 1) -> str:
    """Query a test server that sends this reply."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.bind(("127.0.0.1", 0))
        server.settimeout(5)

        def serve() -> None:
            for _try in range(tries):
                question, sender = server.recvfrom(512)
                said = reply(question)
                if said:
                    server.sendto(said, sender)

        thread = threading.Thread(target=serve)
        thread.start()
        try:
            return dns.lookup_error("127.0.0.1", NAME, timeout=0.5, tries=tries, port=server.getsockname()[1])
        finally:
            thread.join()


def head(flags: int, answers: int) -> bytes:
    """A response header without its ID."""
    return flags.to_bytes(2, "big") + b"\0\1" + answers.to_bytes(2, "big") + b"\0\0\0\0"


@pytest.mark.parametrize(
    ("flags", "answers", "wrong"),
    [(0x8180, 1, ""), (0x8180, 0, "no address"), (0x8183, 0, "no such name"), (0x8182, 0, "server failure")],
)
def test_response_codes(flags: int, answers: int, wrong: str) -> None:
    tries = 2 if wrong == "no address" else 1
    assert answering(lambda question: question[:2] + head(flags, answers) + question[12:], tries) == wrong


def test_name_with_only_an_ipv6_address_resolves() -> None:
    def reply(question: bytes) -> bytes:
        return question[:2] + head(0x8180, int(question.endswith(b"\0\x1c\0\1"))) + question[12:]

    assert answering(reply, tries=2) == ""


def test_timeouts_and_malformed_responses_are_errors() -> None:
    assert answering(lambda _question: b"", tries=2) == "no response"
    assert answering(lambda _question: b"??") == "the response does not match the query"
