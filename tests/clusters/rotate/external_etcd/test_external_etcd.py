# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The CA of external etcd and the encryption key are rotated while clients use the cluster."""

from __future__ import annotations

from tests.support.figures import Figure
from tests.support.sites.hardened import KEY_FILE
from tests.support.sites.rotation import RotationSite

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
