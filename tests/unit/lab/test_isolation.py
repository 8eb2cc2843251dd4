# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The destinations that nodes may reach. tests/lab has the tests of the routing rules."""

from __future__ import annotations

import socket
from pathlib import Path

import pytest

from lab import isolation, process
from lab.isolation import Destination

MIRROR = Destination("198.51.100.7", "tcp", 80, "deb.example.com")


@pytest.mark.parametrize(
    ("mirror", "settings", "expected"),
    [
        ("http://deb.example.com", "", [("192.0.2.7", 80), ("192.0.2.8", 80)]),
        ("https://deb.example.com:8443/pub", "", [("192.0.2.7", 8443), ("192.0.2.8", 8443)]),
        ("http://unresolved.example.com", 'Acquire::http::Proxy "http://me:pw@proxy:3128/";', [("192.0.2.9", 3128)]),
        ("http://localhost", 'Acquire::http::Proxy::localhost "DIRECT";', []),
    ],
)
def test_packages_come_from_the_mirror_or_through_the_proxy(
    monkeypatch: pytest.MonkeyPatch, mirror: str, settings: str, expected: list[tuple[str, int]]
) -> None:
    known = {"deb.example.com": ["192.0.2.7", "192.0.2.8"], "proxy": ["192.0.2.9"], "localhost": ["127.0.0.1"]}

    def resolve(name: str) -> tuple[str, list[str], list[str]]:
        if name not in known:
            raise socket.gaierror
        return name, [], known[name]

    monkeypatch.setattr(socket, "gethostbyname_ex", resolve)
    assert [(one.address, one.port) for one in isolation.package_sources(mirror, settings)] == expected


def test_name_servers_on_loopback_are_left_out() -> None:
    found = isolation.name_servers("nameserver 127.0.0.53\n# nameserver 192.0.2.1\nnameserver 2001:db8::53\n")
    assert {one.address for one in found} == {"2001:db8::53"}


def test_pinned_names_replace_the_earlier_ones(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "apt" / "apt.conf.d").mkdir(parents=True)
    (tmp_path / "hosts").write_text("127.0.0.1 localhost\n", encoding="utf-8")

    def in_node(*arguments: str, stdin: str) -> str:
        return process.run(["sh", "-ec", arguments[-1].replace("/etc/", f"{tmp_path}/")], stdin=stdin)

    monkeypatch.setattr(isolation, "podman", in_node)
    isolation.pin_names("node", [Destination("198.51.100.6", "tcp", 80, MIRROR.name)])
    isolation.pin_names("node", [MIRROR, Destination("198.51.100.53", "udp", 53)])
    lines = (tmp_path / "hosts").read_text(encoding="utf-8").splitlines()
    assert [line.split()[:2] for line in lines] == [["127.0.0.1", "localhost"], [MIRROR.address, MIRROR.name]]
