# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the role kube_packages asks apt for, given the plan and the user's variables."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

BALANCER = {"sets_up_node": False, "packages": [{"name": "haproxy"}, {"name": "keepalived"}]}


def packages(**given: Any) -> dict[str, dict[str, Any]]:
    wanted = render("kube_packages", "__kube_packages_settings.packages", kube_version="1.37.1", **given)
    assert len({one["name"] for one in wanted}) == len(wanted)
    return {one["name"]: one for one in wanted}


@pytest.mark.parametrize("is_node", [True, False])
def test_additional_packages_do_not_replace_the_required_ones(is_node: bool) -> None:
    found = packages(quorum_host={**BALANCER, "sets_up_node": is_node}, kube_packages_more=[{"name": "open-iscsi"}])
    assert {"haproxy", "keepalived", "open-iscsi"} <= set(found)


def test_the_user_may_pin_a_required_package() -> None:
    found = packages(quorum_host=BALANCER, kube_packages_more=[{"name": "haproxy", "version": "3.0.*"}])
    assert found["haproxy"]["version"] == "3.0.*"


@pytest.mark.parametrize(
    ("given", "version"),
    [
        ({}, "2.4.*"),
        ({"quorum_host": {"containerd_version": "2.3.*"}}, "2.3.*"),
        ({"quorum_host": {"containerd_version": ""}, "kube_containerd_version": "2.4.3*"}, "2.4.3*"),
        ({"quorum_host": {"containerd_version": "2.3.*"}, "kube_packages_containerd_version": "2.5.*"}, "2.5.*"),
    ],
)
def test_containerd_version_comes_from_the_role_then_the_plan_then_the_inventory(
    given: dict[str, Any], version: str
) -> None:
    assert packages(**given)["containerd.io"]["version"] == version


def test_downgrades_need_the_permission_of_the_plan() -> None:
    def allowed(**given: Any) -> list[str]:
        return [name for name, one in packages(**given).items() if one.get("allow_downgrade")]

    assert allowed() == allowed(quorum_host={"allow_downgrade": False}) == []
    assert allowed(quorum_host={"allow_downgrade": True}) == ["containerd.io", "kubeadm", "kubelet", "kubectl"]


@pytest.mark.parametrize(("state", "seconds"), [("none", 900), ("complete", 300)])
def test_a_new_host_gets_more_time_for_its_first_unattended_upgrade(state: str, seconds: int) -> None:
    given = {"kube_version": "1.37.1", "quorum_host": {"state": state}}
    assert render("kube_packages", "__kube_packages_settings.lock_timeout", **given) == seconds


def test_sysctls_of_the_plan_are_set_unless_the_user_sets_them() -> None:
    given = {"quorum_host": {"sysctls": {"kernel.a": 0, "kernel.b": 0}}, "node_sysctls": {"kernel.b": 1}}
    found = render("node", "__node_settings.sysctls", **given)
    assert (found["kernel.a"], found["kernel.b"]) == (0, 1)


def test_the_red_hat_family_shares_the_repository_of_rhel_and_needs_more_packages() -> None:
    host = {"os": {"id": "rocky", "codename": "9", "family": "redhat"}}
    found = render("kube_packages", "__kube_packages_node_repositories[1]", kube_version="1.37.1", quorum_host=host)
    assert (found["uris"], found["suites"]) == (["https://download.docker.com/linux/rhel"], ["9"])
    assert set(packages(quorum_host=host)) - set(packages()) == {"iptables-nft", "openssl"}


def test_debian_nodes_get_iptables_in_any_version_without_a_hold() -> None:
    assert packages()["iptables"] == {"name": "iptables"}
    assert "iptables" not in render("kube_packages", "__kube_packages_settings.hold", kube_version="1.37.1")
    assert "iptables" not in packages(quorum_host=BALANCER)
