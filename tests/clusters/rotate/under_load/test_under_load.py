# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All keys of an HA cluster are rotated while clients use it. The run is killed in every stage."""

from __future__ import annotations

import json
import re

from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, part
from tests.support.runs.killing import kill_at
from tests.support.runs.playbook import parse_codes
from tests.support.runs.resume import Moment
from tests.support.sites.hardened import KEY_FILE, count_in_snapshots
from tests.support.sites.rotation import ABANDON, ALL, CONFIRM, JOURNAL, RESTART, RotationSite


def kill(site: RotationSite, name: str, condition: str, *arguments: str) -> None:
    """Kill the controller and this host's module."""
    moment = Moment(site.host(name), condition, every=0.3, timeout=900)
    kill_at(moment, site, "rotate.yml", *arguments, modules_on=site.host(name))


def in_stage_after(stage: str, seconds: int = 0) -> str:
    return f"""grep -q '"finished": "{stage}", "interrupted": true' {JOURNAL} && sleep {seconds}"""


def test_check_mode_changes_nothing(site: RotationSite, inventory: Inventory) -> None:
    site.configure(kube_encrypt_secrets=True)
    site.inventory = part(inventory, set(inventory.hosts) - {"w2"})
    site.succeed("cluster.yml")
    site.prepare()
    site.rotate(ALL, CONFIRM, "--check")
    assert "w1: restart kubelet" in site.last_log()
    assert site.keys() == site.old_keys


def test_the_rotation_reaches_the_pause(site: RotationSite, figure: Figure) -> None:
    with site.under_load("until the pause, killed 3 times", figure):
        kill(site, "cp2", "test -e /etc/kubernetes/pki/rotation/new.json", ALL)
        kill(site, "cp1", in_stage_after("prepare", 6), ALL)
        site.rotate(ALL, "-ekube_rotate_jwks_pause=always")
        assert "/openid/v1/jwks" in site.last_log()
        kill(site, "cp2", in_stage_after("trust"), ALL)
        site.refused("E1222", "cluster.yml")  # the hosts now sign with different CAs
        assert {code for code in parse_codes(site.last_log()) if code.startswith("E")} == {"E1222"}
        site.rotate(ALL)
    assert "rotation/client: 2 pods" in site.last_log()
    assert site.renewing_nodes() == {f"system:node:{host.name}" for host in site.inventory.kubernetes_hosts}
    assert "Secret rotation/token" in site.last_log()
    assert site.statuses(site.old_config) == site.statuses(site.config, site.old_token) == {200}


def test_check_reports_the_pause(site: RotationSite) -> None:
    report = site.folder / "report.json"
    assert site.run("check.yml", f"-ekube_check_json={report}")[1] == ""
    conditions = json.loads(report.read_text())["conditions"]
    assert (conditions["RotationFinished"], conditions["InventoryAgrees"]) == ("warning", conditions["ApiAnswers"])


def test_the_confirmed_rotation_finishes(site: RotationSite, figure: Figure) -> None:
    _new, old = re.findall(r"name: (\S+)", remote.output(site.host("cp1"), f"cat {KEY_FILE}"))
    assert all(count_in_snapshots(site.inventory, f"k8s:enc:secretbox:v1:{old}:").values())
    with site.under_load("after the pause, killed twice", figure):
        kill(site, "cp2", in_stage_after("switch"), CONFIRM, RESTART)
        kill(site, "cp3", in_stage_after("serve"), CONFIRM)
        site.refused("E2916", "rotate.yml", ABANDON)
        site.rotate()
    assert not any(count_in_snapshots(site.inventory, f"k8s:enc:secretbox:v1:{old}:").values())


def test_the_old_keys_are_refused(site: RotationSite) -> None:
    site.assert_all_replaced()


def test_a_worker_joins(site: RotationSite, inventory: Inventory) -> None:
    keys, site.inventory = site.keys(), inventory
    site.succeed("cluster.yml")
    assert keys.items() < site.keys().items()


def test_kubernetes_is_upgraded(site: RotationSite) -> None:
    site.set_version(DEFAULT_KUBERNETES)
    assert site.run("upgrade.yml", minutes=30)[1] == ""
    assert {site.versions()[host.name] for host in site.inventory.kubernetes_hosts} == {f"v{DEFAULT_KUBERNETES}"}
