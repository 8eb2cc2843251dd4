# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings of external etcd are changed on one member at a time, and rolled back if they break it."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from tests.support.clients.etcd import disagreement
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site, wait_acknowledged

FILES = "ls /etc/etcd; cat /etc/etcd/etcd.env"
TOUCHED = "stat --format=%z /etc/etcd/etcd.env; systemctl show --property=InvocationID etcd"
ENVIRONMENT = "tr '\\0' '\\n' < /proc/$(systemctl show --value --property=MainPID etcd)/environ"
BREAK_FILE = "echo ETCD_CIPHER_SUITES=TLS_NO_SUCH_CIPHER >> /etc/etcd/etcd.env"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("etcd-settings", inventory, scenario_directory)


def setting(name: str, value: str) -> str:
    return f"--extra-vars={json.dumps({'kube_etcd_config': {name: value}, 'etcd_timeout': 60})}"


def test_a_wrong_setting_reaches_one_member_and_is_rolled_back(site: Site, figure: Figure) -> None:
    members = site.inventory.group("etcd")
    files, before = remote.on_all(members, FILES), remote.on_all(members, TOUCHED)
    with site.writer("etcd-settings") as writer:
        outcome, errors = site.run("cluster.yml", setting("cipher-suites", "TLS_NO_SUCH_CIPHER"))
        wait_acknowledged(writer, 10)
    after = remote.on_all(members, TOUCHED)
    assert len([name for name in before if before[name] != after[name]]) == 1
    assert remote.on_all(members, FILES) == files
    assert disagreement(site.inventory) == ""
    assert outcome.rc != 0
    assert re.search("E2574 .*TLS_NO_SUCH_CIPHER", errors)
    assert writer.lost() == []
    writes = f"{len(writer.acknowledged)} writes acknowledged, {writer.failed} refused"
    figure(f"a wrong setting of external etcd is rolled back in a run of {outcome.seconds:.0f} s; {writes}")


def test_a_new_setting_reaches_all_members_although_the_last_one_crashes_with_its_old_file(site: Site) -> None:
    """All members have a wrong setting, and one of them is down."""
    members = site.inventory.group("etcd")
    remote.on_all(members, BREAK_FILE)
    remote.output(members[-1], "systemctl --no-block restart etcd")
    site.succeed("cluster.yml", setting("max-txn-ops", "200"))
    for environment in remote.on_all(members, ENVIRONMENT).values():
        assert "ETCD_MAX_TXN_OPS=200" in environment.split()
