# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The CA of external etcd and the encryption key are rotated while clients use the cluster.

Then all keys are rotated, and hosts of every kind are replaced meanwhile.
"""

from __future__ import annotations

import json

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.sites.hardened import KEY_FILE
from tests.support.sites.rotation import ALL, CONFIRM, JOURNAL, RESTART, RotationSite

KEYS = "-ekube_rotate=etcd-ca,encryption-key"


def test_an_unreachable_worker_prevents_the_rotation(site: RotationSite) -> None:
    site.configure(kube_encrypt_secrets=True)
    site.succeed("cluster.yml")
    site.prepare()
    site.refused(
        "E2918", "rotate.yml", KEYS, """-e{"ansible_port": "{{ 23 if inventory_hostname == 'w1' else 22 }}"}"""
    )


def test_the_rotation_needs_no_pause(site: RotationSite, figure: Figure) -> None:
    with site.under_load("external etcd", figure):
        site.rotate(KEYS)
    site.assert_finished()


def test_only_these_keys_changed(site: RotationSite) -> None:
    changed = {path for path, _digest in site.keys().items() ^ site.old_keys.items()}
    assert changed == {path for path in site.old_keys if "/etc/etcd/" in path or KEY_FILE in path}
    site.unchanged("cluster.yml")


def test_blank_replacements_hold_up_a_paused_rotation(site: RotationSite) -> None:
    site.prepare()
    site.rotate(ALL)
    for name in ("lb1", "etcd3", "cp2", "w1"):
        site.lab.node("replace", name)
    site.refused("E2918", "rotate.yml", CONFIRM)


def test_the_replacements_join_at_the_stage_of_their_peers(site: RotationSite) -> None:
    site.succeed("cluster.yml", "--diff")
    hosts = site.inventory.hosts
    journals = remote.on_all([host for name, host in hosts.items() if name != "lb1"], f"cat {JOURNAL}")
    assert {json.loads(text)["finished"] for text in journals.values()} == {"switch"}
    for generation in ("old", "new"):
        stored = json.loads(remote.run(hosts["w1"], f"cat {JOURNAL.replace('journal', generation)}").stdout)
        has_private = [name for name, (_public, private) in stored.items() if private]
        assert has_private == ["kubelet-client"]
    # Clients that only trust the old CA can use the new API server.
    site.config, current = site.old_config, site.config
    assert site.statuses(site.old_config) == site.statuses(current, site.old_token) == {200}
    site.config = current


def test_the_etcd_member_that_signs_is_replaced(site: RotationSite) -> None:
    before = site.keys()
    site.lab.node("replace", "etcd1")
    site.succeed("cluster.yml", "--diff")
    changed = {path for path, _digest in site.keys().items() ^ before.items()}
    assert changed == {path for path in before if path.startswith("etcd1:") and "/ca." not in path}


def test_the_rotation_finishes_with_the_replacements(site: RotationSite) -> None:
    site.rotate(CONFIRM, RESTART)
    site.assert_all_replaced()
    site.unchanged("cluster.yml")
