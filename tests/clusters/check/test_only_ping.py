# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A network that passes only ping through VXLAN on its standard port, as on VMware. The printed advice repairs it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.runs.playbook import PlaybookRun

# The inner IP protocol follows 39 bytes: 8 of UDP, 8 of VXLAN, 14 of Ethernet, and 9 of IP.
ONLY_PING = (
    "nft 'add table inet nic; add chain inet nic tunnel { type filter hook prerouting priority -300; };"
    " add rule inet nic tunnel udp dport 8472 @th,312,8 != 1 drop'"
)
PORT = "ip -details link show flannel.1"


def play(inventory: Inventory, log: Path, playbook: str, *arguments: str) -> tuple[int, str]:
    with PlaybookRun(inventory.path, playbook, log, *arguments) as run:
        return run.wait(900).rc, run.text()


@pytest.fixture
def only_ping(inventory: Inventory, tmp_path: Path) -> Iterator[None]:
    """Afterwards, the cluster returns to the default port."""
    for host in inventory.kubernetes_hosts:
        remote.output(host, ONLY_PING)
    try:
        yield
    finally:
        for host in inventory.kubernetes_hosts:
            remote.output(host, "nft delete table inet nic")
        status, text = play(inventory, tmp_path / "back.log", "cluster.yml", "-e", "network_verify_traffic=false")
        assert status == 0, text[-3000:]
        assert all("dstport 8472" in remote.output(host, PORT) for host in inventory.kubernetes_hosts)


@pytest.mark.usefixtures("only_ping")
def test_a_tunnel_that_passes_only_ping_is_named_and_repaired(inventory: Inventory, tmp_path: Path) -> None:
    status, text = play(inventory, tmp_path / "check.log", "check.yml")
    assert status == 2
    assert "ping passes between pods" in text
    assert "check the CoreDNS pods" not in text

    status, text = play(inventory, tmp_path / "broken.log", "cluster.yml")
    advice = re.search(
        r"E2769 .*ping passes, but TCP.* set (\w+) to .*? such as (\d+), and run cluster.yml -e ([\w=]+)", text
    )
    assert (status, bool(advice)) == (2, True), text[-3000:]
    assert advice
    setting = ("-e", json.dumps({advice[1]: int(advice[2])}))
    status, text = play(inventory, tmp_path / "repair.log", "cluster.yml", *setting, "-e", advice[3])
    assert status == 0, text[-3000:]

    # As after a reboot, flannel creates the interface again.
    worker = inventory.kubernetes_hosts[-1]
    remote.output(worker, "ip link delete flannel.1; crictl stop $(crictl ps -q --name kube-flannel)")
    for playbook in ("cluster.yml", "check.yml"):
        status, text = play(inventory, tmp_path / f"after-{playbook}.log", playbook, *setting)
        assert status == 0, text[-3000:]
    assert f"dstport {advice[2]}" in remote.output(worker, PORT)
