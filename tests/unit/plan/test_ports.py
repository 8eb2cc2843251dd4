"""The ports of a cluster follow its inventory."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import ports
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world


def used(made: World) -> set[tuple[int | str, str]]:
    """The port and protocol of each flow that has a listener."""
    kinds = ports.host_groups(made.inventory)
    return {(flow.port, flow.protocol) for flow in ports.flows(made.inventory) if kinds[flow.listen]}


def test_ports_are_those_of_what_runs() -> None:
    always = {(6443, "tcp"), (2379, "tcp"), (2380, "tcp"), (10250, "tcp")}
    assert used(world()) == {*always, (8472, "udp")}
    assert used(world().set("kube_network_plugin", "cilium")) == {*always, (8472, "udp"), (4240, "tcp")}
    hubble = world().set("kube_network_plugin", "cilium").set("kube_cilium_hubble", True)
    assert used(hubble) == {*always, (8472, "udp"), (4240, "tcp"), (4244, "tcp")}
    assert used(world().set("kube_network_plugin", "calico")) == {*always, (4789, "udp")}
    assert used(world().set("kube_network_plugin", "none")) == always
    assert used(behind_a_vip().set("kube_load_balancer_port", 443)) == {
        *always,
        (8472, "udp"),
        (443, "tcp"),
        (0, "vrrp"),
    }


def test_pods_of_metrics_server_reach_all_kubelets() -> None:
    made = world()
    for addons, peers in (([], {ports.CONTROL_PLANES}), (["metrics-server"], {ports.CONTROL_PLANES, ports.NODES})):
        flows = ports.flows(made.set("kube_addons", addons).inventory)
        assert {kind for flow in flows if flow.port == 10250 for kind in flow.connect} == peers


def test_etcd_listens_where_it_runs() -> None:
    assert ports.host_groups(world().inventory)[ports.ETCD] == ("cp1", "cp2", "cp3")
    assert ports.host_groups(external_etcd().inventory)[ports.ETCD] == ("etcd1", "etcd2", "etcd3")


def test_the_tunnel_port_follows_the_values_of_cilium() -> None:
    for values, port in (
        ({"tunnelProtocol": "geneve"}, 6081),
        ({"tunnelProtocol": "geneve", "tunnelPort": 0}, 6081),
        ({"tunnelProtocol": "geneve", "tunnelPort": "7000"}, 7000),
        ({"tunnelPort": 4789}, 4789),
    ):
        made = world().set("kube_network_plugin", "cilium").set("kube_cilium_values", values)
        assert {number for number, protocol in used(made) if protocol == "udp"} == {port}


def test_the_firewall_follows_the_tunnel_port_of_each_plugin() -> None:
    for plugin in ("flannel", "calico", "cilium", "none"):
        made = world().set("kube_network_plugin", plugin).set("kube_network_port", 8473)
        assert {number for number, protocol in used(made) if protocol == "udp"} == {8473}
        assert ports.tunnel_port(made.inventory, plugin) == 8473
    made.set("kube_cilium_values", {"tunnelPort": 7000})
    assert ports.tunnel_port(made.inventory, "cilium") == 7000
