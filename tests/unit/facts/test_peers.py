# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The servers that a host's files name."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import peers
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import Peer

HAPROXY = """backend kube_api
    default-server inter 2s
    server cp1 10.0.0.11:6443 check
    server cp2 [fd00::12]:6443 check

backend other
    server web 10.0.0.80:80
"""


@pytest.mark.parametrize("database", ["", "short", "corrupt" * 2000], ids=len)
def test_api_servers_are_probed_even_if_the_database_is_corrupt(tmp_path: Path, database: str) -> None:
    for path, text in {"etc/haproxy/haproxy.cfg": HAPROXY, "var/lib/etcd/member/snap/db": database}.items():
        (tmp_path / path).parent.mkdir(parents=True)
        (tmp_path / path).write_text(text)
    found = peers.probe(Disk(str(tmp_path)), lambda address, _port: "" if ":" in address else "timed out")
    assert found == [Peer("cp1", "10.0.0.11", False, False), Peer("cp2", "fd00::12", False, True)]
