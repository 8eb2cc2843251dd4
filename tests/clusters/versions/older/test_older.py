# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From the oldest supported minor version across two others, then to a patch release and back."""

from __future__ import annotations

import json
import re

from lab import mirror
from lab.sources import release_of
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.recovery import printed
from tests.support.sites import stacked_etcd
from tests.support.sites.trial import COMMIT
from tests.support.sites.versions import BETA_API, VersionsSite

OLDEST, PATCH, LATER_PATCH = "1.35.12", "1.37.1", "1.37.3"
CHECKPOINT = "/etc/kubernetes/tmp/quorum-kubelet.json"
SETTINGS = {"kube_apiserver_extra_args": [{"name": "runtime-config", "value": f"{BETA_API}=true"}]}


def test_the_oldest_version_is_installed(site: VersionsSite) -> None:
    (site.inventory.path.parent / "group_vars/all/versions.json").write_text(json.dumps(SETTINGS), encoding="utf-8")
    site.succeed("cluster.yml")
    site.assert_at(OLDEST)
    site.unchanged("cluster.yml")


def test_the_printed_command_crosses_two_minors_and_upgrades_the_worker_once(
    site: VersionsSite, figure: Figure
) -> None:
    site.set_version(PATCH)
    site.refused("E0504", "upgrade.yml")
    refusal = next(one for one in printed.messages(site.last_log()) if one.code == "E0504" and one.routes)
    mirror.ensure(release_of("before"))
    (step,) = refusal.routes[0].steps
    figure(f"{step}: {site.succeed(*str(step).split()[1:], minutes=30).seconds:.0f} s")
    assert len(re.findall(r"Run kubeadm upgrade\].*\n(?:(?!TASK).*\n)*?changed: \[w1\b", site.last_log())) == 1
    site.assert_at(PATCH)


def test_a_bad_kubelet_stops_at_the_first_node(site: VersionsSite, figure: Figure) -> None:
    figure(site.upgrade_with_bad_kubelet(site.host("cp1"), LATER_PATCH))
    assert site.versions()["w1"] == f"v{PATCH}"


def test_the_stopped_upgrade_is_undone(site: VersionsSite) -> None:
    site.set_version(PATCH)
    site.succeed("upgrade.yml", COMMIT)
    site.assert_at(PATCH)
    assert remote.run(site.host("cp1"), f"test -e {CHECKPOINT}").rc == 1


def test_a_patch_release_is_installed(site: VersionsSite, figure: Figure) -> None:
    site.set_version(LATER_PATCH)
    figure(f"{PATCH} to {LATER_PATCH}: {site.succeed('upgrade.yml').seconds:.0f} s")
    site.assert_at(LATER_PATCH)


def test_stacked_etcd_gets_a_patch_release(site: VersionsSite, figure: Figure) -> None:
    release = release_of(LATER_PATCH)
    for version in (release.kubeadm_etcd, release.etcd):
        figure(f"etcd {version}: {stacked_etcd.assert_patch_release_is_rolled_out(site, version):.0f} s")


def test_the_way_back_needs_a_confirmation(site: VersionsSite, figure: Figure) -> None:
    site.set_version(PATCH)
    site.refused("E0505", "upgrade.yml")
    figure(f"{LATER_PATCH} to {PATCH}: {site.succeed('upgrade.yml', COMMIT).seconds:.0f} s")
    site.assert_at(PATCH)
    assert stacked_etcd.running_versions(site) == {release_of(LATER_PATCH).etcd}
    site.unchanged("cluster.yml")
