# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The short form for the other etcd deployments: on a host of its own, or as kubeadm's static pod."""

from __future__ import annotations

import pytest

from tests.support.figures import Figure
from tests.support.kubespray.settings import READERS
from tests.support.kubespray.site import KubespraySite


def test_the_cluster_is_adopted(site: KubespraySite, figure: Figure) -> None:
    figure(f"adoption took {site.succeed('adopt.yml').seconds:.0f} s")
    assert site.versions() == site.expected_versions()
    site.assert_secrets_are_encrypted()


@pytest.mark.parametrize("reader", READERS)
def test_settings_are_preserved(site: KubespraySite, reader: str) -> None:
    assert site.lost(reader) == {}


def test_cluster_changes_nothing(site: KubespraySite) -> None:
    site.unchanged("cluster.yml")


def test_backup_fetches_a_backup(site: KubespraySite) -> None:
    before = set(site.new_directory.glob("backups/*.tar"))
    assert site.back_up() not in before
