# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The same hooks run in every playbook that drains or joins, and a failed one stops the run."""

from __future__ import annotations

from tests.support.sites.patching import AROUND_A_DRAIN, BOOT_ID, PatchSite


def test_a_failed_hook_stops_patching_before_any_reboot(site: PatchSite) -> None:
    boots = site.on_all(BOOT_ID)
    site.fail("E2810", "patch.yml", "--limit=kube_node", "--extra-vars=kube_reboot=always failing_hook=after_drain")
    assert site.hook_calls("patch") == {"w1": AROUND_A_DRAIN[:1]}
    assert site.cordoned() == {"w1"}
    assert site.rebooted_since(boots) == set()


def test_an_upgrade_keeps_the_cordon_after_a_failed_hook(site: PatchSite) -> None:
    """upgrade.yml repeats all steps on w1, because the last run left it cordoned."""
    site.fail("E2810", "upgrade.yml", "--extra-vars=failing_hook=before_uncordon")
    assert site.hook_calls("upgrade") == {"w1": ["before_drain cordoned", "after_drain cordoned"]}
    assert site.cordoned() == {"w1"}


def test_maintenance_runs_the_hooks(site: PatchSite) -> None:
    site.kubectl("uncordon w1")
    site.succeed("maintenance.yml", "--extra-vars=kube_maintenance_hosts=w1", "--tags=begin,end")
    assert site.hook_calls("maintenance") == {"w1": AROUND_A_DRAIN}
    assert site.cordoned() == set()


def test_a_removal_runs_the_drain_hooks(site: PatchSite) -> None:
    assert site.run("remove_node.yml", "--extra-vars=kube_remove_hosts=w1")[1] == ""
    assert site.hook_calls("remove_node") == {"w1": AROUND_A_DRAIN[:2]}


def test_a_failed_join_hook_is_repeated_until_it_succeeds(site: PatchSite) -> None:
    site.fail("E2810", "cluster.yml", "--extra-vars=failing_hook=after_join")
    site.succeed("cluster.yml")
    assert site.hook_calls("cluster") == {"w1": ["after_join schedulable"]}
    site.unchanged("cluster.yml")
    assert site.hook_calls("cluster") == {}
