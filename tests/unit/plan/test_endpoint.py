# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The API endpoint for the cluster and for its administrator."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.addresses import join_host_port
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import endpoint as plan_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render


@pytest.mark.parametrize(("endpoint", "made"), [("vip", behind_a_vip()), ("local", world())])
def test_the_administrators_kubeconfig_is_the_same_when_the_first_control_plane_is_replaced(
    endpoint: str, made: World
) -> None:
    whole = deployed(made).plan()
    made.facts["cp1"]["kubeadm"].update(state="none", role="none")
    replacing = made.plan()
    assert (replacing["endpoint_kind"], replacing["first_control_plane"]) == (endpoint, "cp2")
    assert [plan["admin_host"] for plan in (whole, replacing)] == ["cp1", "cp1"]
    assert replacing["admin_endpoint"] == whole["admin_endpoint"]


def test_a_skipped_control_plane_provides_no_kubeconfig() -> None:
    made = deployed()
    del made.facts["cp1"]
    assert made.plan()["admin_host"] == "cp2"


@pytest.mark.parametrize(
    ("made", "kind", "cluster", "administrator"),
    [
        (behind_a_vip(), "vip", "10.0.0.100:6443", "10.0.0.100:6443"),
        (world(load_balancers=1), "load_balancer", "10.0.0.5:6443", "10.0.0.5:6443"),
        (world(), "local", "127.0.0.1:8443", "10.0.0.11:6443"),
        (world(1), "direct", "10.0.0.11:6443", "10.0.0.11:6443"),
        (with_endpoint(), "user", "api.example.com:6443", "api.example.com:6443"),
        (world().set("kube_api_endpoint", "[fd00::1]:443"), "user", "[fd00::1]:443", "[fd00::1]:443"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_kinds_of_endpoint(made: World, kind: str, cluster: str, administrator: str) -> None:
    plan = made.plan()
    assert (plan["endpoint_kind"], plan["endpoint"], plan["admin_endpoint"]) == (kind, cluster, administrator)


@pytest.mark.parametrize(
    ("text", "parts"),
    [("a:1", ("a", 1)), ("10.0.0.1:65535", ("10.0.0.1", 65535)), ("[fd00::1]:6443", ("fd00::1", 6443))],
)
def test_an_endpoint_round_trips(text: str, parts: tuple[str, int]) -> None:
    assert plan_endpoint.split_host_port(text) == parts
    assert join_host_port(*parts) == text


@pytest.mark.parametrize(("endpoint", "san"), [("a.example:443", "a.example"), ("[2001:db8::1]:6443", "2001:db8::1")])
def test_a_kubeconfig_endpoint_changes_only_kubeconfigs_and_certificates(endpoint: str, san: str) -> None:
    before, after = deployed().plan(), deployed().set("kube_kubeconfig_endpoint", endpoint).plan()
    assert (after["admin_endpoint"], after["endpoint"]) == (endpoint, before["endpoint"])
    assert after["api_server_sans"] == [*before["api_server_sans"], san]
    assert sorted(after["changes"]) == ["cp1", "cp2", "cp3"]


def test_the_summary_names_the_variable_if_ansible_uses_another_address() -> None:
    made = world()

    def has_hint() -> bool:
        given = {"quorum_plan": made.plan(), "__handover_kubeconfig": {"changed": True}}
        return "kube_kubeconfig_endpoint" in str(render("handover", "__handover_summary.next", **given))

    assert not has_hint()
    made.set("kube_node_ip", made.address("cp1"), "cp1").set("ansible_host", "203.0.113.1", "cp1")
    assert has_hint()
    made.set("kube_kubeconfig_endpoint", "203.0.113.1:6443")
    assert not has_hint()
