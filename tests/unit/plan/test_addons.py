# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only clusters with add-ons have tasks for them, and kubelets change only if one verifies their certificates."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed, without, world

GROUPS = {"quorum_addons", "quorum_tools", "quorum_kubelet_certificates"}


def groups(made: World) -> dict[str, set[str]]:
    """Return the hosts with something to do for add-ons."""
    found = {host: GROUPS & set(one["groups"]) for host, one in made.plan()["hosts"].items()}
    return {host: own for host, own in found.items() if own}


def unverified(made: World | None = None) -> World:
    """An inventory in which only an add-on makes kubelets request certificates."""
    return without("kube_verify_kubelets", made=made)


def test_without_add_ons_no_host_is_selected() -> None:
    assert groups(unverified(world())) == groups(deployed(unverified())) == {}
    assert deployed(unverified()).plan()["kubelets"] == {}


def test_by_default_control_planes_approve_the_certificates_of_all_kubelets() -> None:
    for made in (world(), deployed()):
        assert groups(made) == {host: {"quorum_kubelet_certificates"} for host in ("cp1", "cp2", "cp3")}
        assert made.plan()["kubelets"].keys() == set(made.inventory.nodes)


def test_one_host_installs_add_ons_and_removes_them() -> None:
    assert groups(unverified().set("kube_addons", ["local-storage"])) == {"cp1": {"quorum_addons"}}
    made = deployed(unverified())
    for cluster in clusters(made):
        cluster["addons"] = ["local-storage"]
    assert groups(made) == {"cp1": {"quorum_addons"}}


def test_tools_are_installed_on_control_planes_and_removed_again() -> None:
    tools = {host: {"quorum_tools"} for host in ("cp1", "cp2", "cp3")}
    assert groups(unverified().set("kube_tools", ["helm"])) == tools
    made = deployed(unverified())
    made.facts["cp3"]["tools"] = True
    assert groups(made) == {"cp3": {"quorum_tools"}}


def test_etcd_hosts_are_selected_only_if_their_etcdctl_wrapper_must_change() -> None:
    made = external_etcd()
    made.facts["etcd1"].update(tools=True, etcdctl_wrapper=True)
    for tool, hosts in (("etcdctl", {"etcd2", "etcd3"}), ("helm", {"etcd1"})):
        assert set(groups(made.set("kube_tools", [tool]))) == {*hosts, *made.inventory.control_planes}


def test_metrics_need_certificates_of_all_kubelets_and_control_planes_that_approve_them() -> None:
    made = deployed(unverified()).set("kube_addons", ["metrics-server"])
    plan = made.plan()
    assert {host for host, one in plan["hosts"].items() if one["action"] != "none"} == {"cp1", "cp2", "cp3", "w1", "w2"}
    assert {host for host, own in groups(made).items() if "quorum_kubelet_certificates" in own} == {"cp1", "cp2", "cp3"}
    assert plan["kubelets"]["w1"] == ["10.0.0.21"]
    kubelet = next(one for one in plan["configuration"] if one["kind"] == "KubeletConfiguration")
    assert kubelet["serverTLSBootstrap"] is True


def test_other_add_ons_change_no_kubelet() -> None:
    plan = deployed(unverified()).set("kube_addons", ["local-storage"]).plan()
    assert {one["action"] for one in plan["hosts"].values()} == {"none"}


def test_the_approver_is_removed_when_nothing_verifies_kubelet_certificates() -> None:
    made = deployed(unverified())
    made.facts["cp2"]["kubelet_certificates"] = True
    assert groups(made) == {"cp2": {"quorum_kubelet_certificates"}}
    assert made.plan()["kubelets"] == {}


def test_unreachable_nodes_and_those_outside_the_inventory_keep_their_certificates() -> None:
    made = deployed(unverified()).set("kube_addons", ["metrics-server"])
    made.unset("ansible_host", "w1")
    del made.facts["w1"]
    for cluster in clusters(made):
        cluster["nodes"] = [{"name": "w1", "internal_ip": "10.0.0.21"}, {"name": "w9", "internal_ip": "10.0.0.29"}]
    found = made.plan()["kubelets"]
    assert (found["w1"], found["w9"], found["w2"]) == (["10.0.0.21"], ["10.0.0.29"], ["10.0.0.22"])


def reporting(name: str, address: str) -> World:
    """A cluster in which w1 and cp3 are unreachable, and this node reports this address."""
    made = (
        deployed(unverified())
        .set("kube_addons", ["metrics-server"])
        .set("kube_cert_extra_sans", ["192.0.2.7", "*.example.com"])
    )
    made.unset("ansible_host", "w1", "cp3")
    del made.facts["w1"], made.facts["cp3"]
    made.facts["cp1"]["configuration"]["sans"] += ["192.0.2.8", "former.lab"]
    for cluster in clusters(made):
        cluster["nodes"] = [{"name": "cp3", "internal_ip": "10.0.0.13"}, {"name": name, "internal_ip": address}]
    return made


@pytest.mark.parametrize("name", ["w1", "w9"])
@pytest.mark.parametrize(
    "address",
    [
        *("10.0.0.100", "::ffff:10.0.0.100", "10.0.0.5", "10.0.0.12", "10.0.0.13", "10.0.0.22"),
        *("10.96.0.1", "10.96.3.4", "127.0.0.1", "::1", "192.0.2.7", "192.0.2.8", "no address"),
    ],
)
def test_a_node_cannot_claim_an_address_of_the_api_a_service_or_another_host(name: str, address: str) -> None:
    assert name in reporting(name, "10.0.0.29").plan()["kubelets"]
    assert name not in reporting(name, address).plan()["kubelets"]


@pytest.mark.parametrize("name", ["kubernetes", "localhost", "api.example.com", "former.lab", "10.0.0.100", "a.b.svc"])
def test_a_node_outside_the_inventory_cannot_claim_a_name_of_the_api_or_a_service(name: str) -> None:
    assert name not in reporting(name, "10.0.0.29").plan()["kubelets"]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("kube_kubelet_config", {"serverTLSBootstrap": True}),
        ("kube_kubelet_extra_args", [{"name": "rotate-server-certificates", "value": "true"}]),
    ],
)
def test_requests_are_approved_whenever_the_inventory_makes_kubelets_send_them(name: str, value: object) -> None:
    made = deployed(unverified()).set(name, value)
    assert groups(made) == {host: {"quorum_kubelet_certificates"} for host in ("cp1", "cp2", "cp3")}
    assert made.plan()["kubelets"]["w1"] == ["10.0.0.21"]


def test_only_schedulable_control_planes_announce_services() -> None:
    assert deployed().plan()["control_planes_take_pods"] is False
    assert deployed().group("kube_node", "cp2", "w1", "w2").plan()["control_planes_take_pods"] is True


def test_a_kubelet_without_node_ip_may_use_another_address_of_its_own_host() -> None:
    def allowed(reported: str, *flags: str, kube_node_ip: str = "") -> list[str]:
        made = deployed(unverified()).set("kube_addons", ["metrics-server"]).set("kube_node_ip", kube_node_ip, "w1")
        made.facts["w1"]["configuration"]["kubelet_flags"] = list(flags)
        for address in ("192.0.2.21", "10.0.0.100"):
            made.facts["w1"]["addresses"].append({"interface": "eth1", "address": address, "prefix": 24, "mtu": 1500})
        next(node for node in next(clusters(made))["nodes"] if node["name"] == "w1")["internal_ip"] = reported
        return made.plan()["kubelets"]["w1"]

    assert allowed("192.0.2.21") == ["192.0.2.21"]
    assert allowed("192.0.2.21", kube_node_ip="10.0.0.21") == ["10.0.0.21", "192.0.2.21"]
    assert allowed("10.0.0.21", "--node-ip=10.0.0.100") == ["10.0.0.21"]
    assert allowed("192.0.2.21", "--node-ip=10.0.0.21") == ["10.0.0.21"]
    assert allowed("192.0.2.99") == allowed("10.0.0.100") == ["10.0.0.21"]  # not on the host; the virtual IP
