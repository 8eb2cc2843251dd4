# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The manual's commands remove two of five external etcd members, including the one that signs.

The tests run in order.
"""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import node_ip, part
from tests.support.hosts.nodes import ROOT
from tests.support.sites.restoring import PASSPHRASE, RestoreSite
from tests.support.sites.site import MINUTE, Site, wait_acknowledged

REMOVED = ("etcd1", "etcd5")
SIGNER = "etcd3"
CA_KEY = "/etc/etcd/pki/ca.key"
WRITES = 10


def shell_blocks(page: str, heading: str) -> list[str]:
    """Return the shell blocks in one section of the manual."""
    section = (ROOT / "docs" / page).read_text(encoding="utf-8").split(f"# {heading}\n")[1].split("\n##")[0]
    return re.findall(r"^```sh\n(.*?)^```", section, re.MULTILINE | re.DOTALL)


FIND_KEY, REMOVE_MEMBER = shell_blocks("etcd.md", "Remove an external member")
(RESTORE_KEY,) = shell_blocks("disaster-recovery.md", "The etcd CA key is lost")


def run(site: Site, commands: str) -> str:
    """Run commands that must succeed on the site's inventory, and return their output."""
    done = subprocess.run(
        ["bash", "-ec", commands.replace("inventory.ini", site.inventory.path.name)],
        cwd=site.inventory.path.parent,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_FORCE_COLOR": "0"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=5 * MINUTE,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def hosts_with_key(site: Site) -> set[str]:
    return set(re.findall(rf"^(\S+) \|.*\n{CA_KEY}$", run(site, FIND_KEY), re.MULTILINE))


def restore_key(site: Site, backup: Path) -> None:
    commands = RESTORE_KEY.replace("...", PASSPHRASE).replace("etcd1", SIGNER)
    run(site, re.sub(r"kubernetes-\w+\.tar", backup.name, commands))


@pytest.fixture(scope="module")
def remaining(restore_site: RestoreSite) -> RestoreSite:
    """The cluster with an inventory that lacks the removed hosts."""
    inventory = restore_site.inventory
    return RestoreSite("remaining", part(inventory, inventory.hosts.keys() - REMOVED), restore_site.folder)


def test_a_host_is_not_reset_while_it_is_a_member(restore_site: RestoreSite) -> None:
    outcome, _errors = restore_site.run("reset.yml", "--limit=etcd1", "--extra-vars=kube_confirm_reset=kubernetes")
    assert outcome.rc == 2
    assert "E2337" in restore_site.last_log()
    assert hosts_with_key(restore_site) == {host.name for host in restore_site.inventory.etcd_hosts}


def test_members_are_removed_and_no_write_is_lost(restore_site: Site, remaining: Site, figure: Figure) -> None:
    with remaining.writer("etcd-removal") as writer:
        wait_acknowledged(writer, WRITES)
        for host in REMOVED:
            commands = REMOVE_MEMBER.replace("etcd1", SIGNER).replace("etcd5", host)
            run(restore_site, f"{commands.strip()} -e kube_confirm_reset=kubernetes")
        remaining.succeed("cluster.yml")
        wait_acknowledged(writer, WRITES)
    lost = writer.lost()
    figure(f"5 members to 3: {len(writer.acknowledged)} writes acknowledged, {writer.failed} failed, {len(lost)} lost")
    assert lost == []


def test_the_api_servers_use_only_the_remaining_members(remaining: Site) -> None:
    expected = {f"https://{node_ip(host)}:2379" for host in remaining.inventory.etcd_hosts}
    for command in remote.on_all(remaining.inventory.control_planes, "ps -ww -o args= -C kube-apiserver").values():
        (servers,) = re.findall(r"--etcd-servers=(\S+)", command)
        assert set(servers.split(",")) == expected


def test_a_lost_key_is_copied_from_a_backup(remaining: RestoreSite) -> None:
    backup = remaining.back_up()
    remote.on_all(remaining.inventory.etcd_hosts, f"rm {CA_KEY}")
    restore_key(remaining, backup)
    assert hosts_with_key(remaining) == {SIGNER}
    assert remote.output(remaining.inventory.hosts[SIGNER], f"stat -c '%U %a' {CA_KEY}").strip() == "root 600"


def test_the_only_key_signs_certificates_and_reaches_all_members(remaining: Site) -> None:
    def certificates() -> set[str]:
        return set(remote.on_all(remaining.inventory.etcd_hosts, "cat /etc/etcd/pki/server.crt").values())

    before = certificates()
    remaining.succeed("cluster.yml", "--extra-vars=etcd_renew_days=400")
    assert before.isdisjoint(certificates())
    assert hosts_with_key(remaining) == {host.name for host in remaining.inventory.etcd_hosts}


def test_the_cluster_is_healthy_and_the_next_run_changes_nothing(remaining: Site) -> None:
    remaining.succeed("check.yml")
    assert remaining.succeed("cluster.yml").changed == {}
