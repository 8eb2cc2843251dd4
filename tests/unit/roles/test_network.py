# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""flannel's objects."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import pod_network
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

KUBE_ROUTER = "docker.io/cloudnativelabs/kube-router:v2.12.1"
RULES = ("sh", "/etc/kube-flannel/policy-rules.sh")


def _objects(**given: Any) -> dict[str, Any]:
    given = {"__network_enforces": True, **given}
    objects = render("network", "__network_flannel_objects", "flannel.yml", "policies.yml", **given)
    return {item["kind"]: item for item in objects}


def _pod(**given: Any) -> dict[str, Any]:
    pod: dict[str, Any] = _objects(**given)["DaemonSet"]["spec"]["template"]["spec"]
    return pod


@pytest.mark.parametrize(
    ("pod_subnet", "mtu", "expected"),
    [
        ("10.244.0.0/16", 0, {"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan", "Port": 8472}}),
        ("10.244.0.0/16", 1400, {"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan", "Port": 8472, "MTU": 1450}}),
        (
            "10.244.0.0/16, fd00:10::/56",
            0,
            {
                "Network": "10.244.0.0/16",
                "EnableIPv6": True,
                "IPv6Network": "fd00:10::/56",
                "Backend": {"Type": "vxlan", "Port": 8472},
            },
        ),
        (
            "fd00:10::/56",
            0,
            {
                "EnableIPv4": False,
                "EnableIPv6": True,
                "IPv6Network": "fd00:10::/56",
                "Backend": {"Type": "vxlan", "Port": 8472},
            },
        ),
    ],
    ids=["IPv4", "MTU", "dual stack", "IPv6"],
)
def test_the_cidrs_are_those_of_the_cluster(pod_subnet: str, mtu: int, expected: dict[str, Any]) -> None:
    data = _objects(kube_pod_subnet=pod_subnet, kube_network_mtu=mtu)["ConfigMap"]["data"]
    assert json.loads(data["net-conf.json"]) == expected


def test_all_of_its_objects_are_there() -> None:
    kinds = ["Namespace", "ServiceAccount", "ClusterRole", "ClusterRoleBinding", "ConfigMap", "DaemonSet"]
    assert list(_objects()) == kinds


def test_the_images_are_the_prepulled_ones() -> None:
    pod = _pod(kube_flannel_version="1.2.3")
    images = [container["image"] for container in pod["initContainers"] + pod["containers"]]
    flannel = "ghcr.io/flannel-io/flannel:v1.2.3"
    assert images == ["ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1", flannel, KUBE_ROUTER, flannel]


@pytest.mark.parametrize("enforces", [True, False])
def test_the_plan_prepulls_the_images_and_the_facts_tell_the_mode(enforces: bool) -> None:
    daemon_set = _objects(__network_enforces=enforces)["DaemonSet"]
    pod = daemon_set["spec"]["template"]["spec"]
    planned = world().set("kube_network_policies", enforces).plan()["images"]["worker"]
    assert {one["image"] for one in pod["initContainers"] + pod["containers"]} == set(planned[3:])
    runner = FakeRunner().on("get daemonset", Result(0, json.dumps(daemon_set))).on("get configmap", Result(0, "{}"))
    runner.on("/apis/apps/v1/daemonsets", Result(0, json.dumps({"items": [daemon_set]})))
    runner.on("/apis/networking.k8s.io/v1/networkpolicies", Result(0, json.dumps({"items": [daemon_set]})))
    found = pod_network.flannel(kubectl_of(runner))
    assert found
    assert (found.policies, not pod_network.unenforced_policy(kubectl_of(runner))) == (enforces, enforces)


@pytest.mark.parametrize(
    ("pods", "services", "ipv4", "ipv6"),
    [
        ("10.244.0.0/16", "10.96.0.0/12", "true", "false"),
        ("fd00:10::/56", "fd00:20::/112", "false", "true"),
        ("10.244.0.0/16, fd00:10::/56", "10.96.0.0/12, fd00:20::/112", "true", "true"),
    ],
)
def test_the_enforcer_is_a_sidecar_that_only_filters(pods: str, services: str, ipv4: str, ipv6: str) -> None:
    enforcer, cidrs = _pod(kube_pod_subnet=pods, kube_service_subnet=services)["initContainers"][-1], pods.split(", ")
    assert (enforcer["restartPolicy"], "resources" in enforcer) == ("Always", False)
    assert set(enforcer["args"]) >= {
        *("--run-firewall", "--run-router=false", "--run-service-proxy=false", "--enable-cni=false"),
        *(f"--enable-ipv4={ipv4}", f"--enable-ipv6={ipv6}", f"--service-cluster-ip-range={services.replace(' ', '')}"),
    }
    assert enforcer["command"][2] == f'{" ".join([*RULES, "prepare", *cidrs])} && exec "$0" "$@"'
    assert enforcer["lifecycle"]["postStart"]["exec"]["command"] == [*RULES, "hold", *cidrs]
    assert enforcer["livenessProbe"]["exec"]["command"] == [*RULES, "check", *cidrs]


def test_without_enforcement_the_pods_remove_the_rules_and_cannot_read_policies() -> None:
    on, off = (_objects(__network_enforces=enforces) for enforces in (True, False))
    remover = off["DaemonSet"]["spec"]["template"]["spec"]["initContainers"][-1]
    assert (remover["command"], "restartPolicy" in remover) == ([*RULES, "remove", "10.244.0.0/16"], False)
    assert ["networkpolicies" in str(one["ClusterRole"]["rules"]) for one in (on, off)] == [True, False]
    assert on["ConfigMap"] == off["ConfigMap"]
    assert (
        on["ConfigMap"]["data"]["policy-rules.sh"]
        == (ROOT / "roles/network/files/policy-rules.sh").read_text().rstrip()
    )


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, [True]),
        ({"kube_network_policies": "false"}, [False]),
        ({"quorum_plan": {"network_policies": [False, True]}}, [False, True]),
        ({"quorum_plan": {"network_policies": [False, True]}, "ansible_check_mode": True}, [True]),
        *(
            ({"quorum_plan": {"network_policies": []}, "__network_info": {"host": {"cluster": cluster}}}, [enforces])
            for cluster, enforces in (
                ({"flannel": {"policies": True}}, True),
                ({"flannel": {"policies": None}}, False),
                ({"flannel": {}}, False),
            )
        ),
    ],
    ids=str,
)
def test_the_role_applies_the_planned_rollouts_or_keeps_the_mode(given: dict[str, Any], expected: list[bool]) -> None:
    loop = load(ROOT / "roles/network/tasks/flannel.yml")[-1]["loop"]
    assert render("network", loop.strip("{} \n"), "policies.yml", **given) == expected


def test_a_new_configuration_restarts_the_pods() -> None:
    def annotation(subnet: str) -> dict[str, str]:
        template = _objects(kube_pod_subnet=subnet)["DaemonSet"]["spec"]["template"]
        annotations: dict[str, str] = template["metadata"]["annotations"]
        return annotations

    assert annotation("10.244.0.0/16") == annotation("10.244.0.0/16")
    assert annotation("10.244.0.0/16") != annotation("10.245.0.0/16")


def test_flannel_gets_the_selected_interface() -> None:
    chosen = _pod(kube_flannel_interface="eth1")["containers"][0]["args"]
    assert chosen == [*_pod()["containers"][0]["args"], "--iface=eth1"]


def test_flannel_knows_the_address_of_its_node_where_it_uses_that() -> None:
    """Without it nothing is added, so that a flannel that runs without it does not restart."""
    before, now = (
        _pod(quorum_plan={"flannel_interface": interface})["containers"][0] for interface in ("", "$(NODE_IP)")
    )
    address = {"name": "NODE_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.hostIP"}}}
    assert (now["args"], now["env"]) == ([*before["args"], "--iface=$(NODE_IP)"], [*before["env"], address])


def test_flannel_runs_on_nodes_with_any_taint() -> None:
    assert _pod()["tolerations"] == [{"operator": "Exists"}]


@pytest.mark.parametrize(
    ("given", "path"),
    [
        ({}, "/readyz"),
        ({"kube_flannel_version": "0.28.9"}, "/readyz"),
        ({"kube_flannel_version": "0.28.8"}, "/healthz"),
        ({"kube_flannel_image": "192.0.2.5:5000/flannel:{version}"}, "/readyz"),
        ({"kube_flannel_image": "mirror/flannel:v0.29.0@sha256:abc"}, "/readyz"),
        ({"kube_flannel_image": "mirror/flannel:v0.26.7"}, "/healthz"),
        ({"kube_flannel_image": "mirror/flannel@sha256:abc"}, "/healthz"),
    ],
    ids=str,
)
def test_flannel_has_a_readiness_probe_on_loopback(given: dict[str, str], path: str) -> None:
    """An image that is pinned need not be of the version that the variable names."""
    (flannel,) = _pod(**given)["containers"]
    asked = flannel["readinessProbe"]["httpGet"]
    assert asked == {"host": "127.0.0.1", "path": path, "port": 8472}
    assert {"--healthz-ip=127.0.0.1", "--healthz-port=8472"} <= set(flannel["args"])


def test_a_daemon_set_of_an_earlier_release_can_be_changed() -> None:
    spec = _objects()["DaemonSet"]["spec"]
    assert spec["selector"]["matchLabels"] == {"app": "flannel", "k8s-app": "flannel"}, "this field is immutable"
    assert spec["selector"]["matchLabels"].items() <= spec["template"]["metadata"]["labels"].items()


def _cilium(**given: Any) -> dict[str, Any]:
    values: dict[str, Any] = render("network", "__network_cilium_values", "cilium.yml", **given)
    return values


def test_cilium_uses_the_cluster_cidrs() -> None:
    assert _cilium()["ipam"] == {"mode": "kubernetes"}
    found = {
        subnet: _cilium(kube_pod_subnet=subnet) for subnet in ("10.244.0.0/16", "fd00::/56", "10.1.0.0/16,fd00::/56")
    }
    assert [(one["ipv4"]["enabled"], one["ipv6"]["enabled"]) for one in found.values()] == [
        (True, False),
        (False, True),
        (True, True),
    ]
    assert [_cilium(kube_network_mtu=size)["MTU"] for size in (0, 1400)] == [0, 1450]


@pytest.mark.parametrize(
    ("endpoint", "host", "port"), [("10.0.0.10:6443", "10.0.0.10", "6443"), ("[fd00::1]:443", "fd00::1", "443")]
)
def test_cilium_reaches_the_api_without_kube_proxy(endpoint: str, host: str, port: str) -> None:
    plan = {"endpoint": endpoint, "nodes": [{}, {}, {}]}
    behind = _cilium(quorum_plan=plan)
    assert (behind["kubeProxyReplacement"], behind["k8sServiceHost"]) == ("false", "")
    alone = _cilium(quorum_plan=plan, kube_cluster_configuration={"proxy": {"disabled": True}})
    assert (alone["kubeProxyReplacement"], alone["k8sServiceHost"], alone["k8sServicePort"]) == ("true", host, port)


def test_a_second_run_creates_no_new_certificates_for_hubble() -> None:
    """The chart would generate new ones on each run."""
    hubble = _cilium(kube_cilium_hubble=True, kube_dns_domain="example.internal")["hubble"]
    assert (hubble["enabled"], hubble["relay"]["enabled"], hubble["tls"]["auto"]["method"]) == (True, True, "cronJob")
    assert hubble["peerService"]["clusterDomain"] == "example.internal"
    assert _cilium()["hubble"]["enabled"] is False


def test_ciliums_operator_has_a_second_pod_where_there_is_a_second_node() -> None:
    assert [_cilium(quorum_plan={"nodes": [{}] * nodes})["operator"]["replicas"] for nodes in (1, 2, 5)] == [1, 2, 2]


def test_a_run_waits_for_the_pods_that_a_change_restarts() -> None:
    awaited = render("handover", "__handover_cni_daemon_sets")
    assert awaited["flannel"] == "{namespace}/{name}".format(**_objects()["DaemonSet"]["metadata"])


def test_calico_gets_the_cidrs_and_the_encapsulation_of_the_inventory() -> None:
    given = {"kube_pod_subnet": "10.1.0.0/16", "kube_network_mtu": 1400, "kube_calico_vxlan": "CrossSubnet"}
    config, daemon_set = render("network", "__network_calico_patches", "calico.yml", **given)
    assert config["data"] == {"veth_mtu": "1400"}
    (container,) = daemon_set["spec"]["template"]["spec"]["containers"]
    assert {one["name"]: one["value"] for one in container["env"]} == {
        "CALICO_IPV4POOL_CIDR": "10.1.0.0/16",
        "CALICO_IPV4POOL_VXLAN": "CrossSubnet",
        "IP_AUTODETECTION_METHOD": "kubernetes-internal-ip",
    }


def test_a_calico_that_runs_with_its_default_method_is_not_restarted() -> None:
    patches = render("network", "__network_calico_patches", "calico.yml", quorum_plan={"calico_autodetection": ""})
    assert "IP_AUTODETECTION_METHOD" not in str(patches)


def test_a_second_run_creates_no_new_certificates_for_cluster_mesh() -> None:
    assert _cilium()["clustermesh"]["apiserver"]["tls"]["auto"]["method"] == "cronJob"


@pytest.mark.parametrize("cidrs", ["10.1.0.0/16,fd00:1::/56", "fd00:1::/56, 10.1.0.0/16"])
def test_calico_assigns_both_families_with_dual_stack(cidrs: str) -> None:
    given = {"kube_pod_subnet": cidrs, "kube_network_mtu": 1400, "kube_calico_ip_autodetection": "cidr=10.0.0.0/24"}
    config, daemon_set = render("network", "__network_calico_patches", "calico.yml", **given)
    plugin = json.loads(config["data"]["cni_network_config"])["plugins"][0]
    assert (plugin["ipam"]["assign_ipv4"], plugin["ipam"]["assign_ipv6"], plugin["mtu"]) == ("true", "true", 1400)
    env = {one["name"]: one["value"] for one in daemon_set["spec"]["template"]["spec"]["containers"][0]["env"]}
    assert (env["CALICO_IPV4POOL_CIDR"], env["CALICO_IPV6POOL_CIDR"]) == ("10.1.0.0/16", "fd00:1::/56")
    assert (env["FELIX_IPV6SUPPORT"], env["IP6_AUTODETECTION_METHOD"]) == ("true", "kubernetes-internal-ip")


def test_each_plugin_gets_the_tunnel_port() -> None:
    data = _objects(kube_network_port="8473")["ConfigMap"]["data"]
    assert json.loads(data["net-conf.json"])["Backend"]["Port"] == 8473
    assert render("network", "__network_cilium_values.tunnelPort", "cilium.yml", kube_network_port=8473) == 8473
    calico = render("network", "__network_calico_environment", "calico.yml", kube_network_port=8473)
    assert {"name": "FELIX_VXLANPORT", "value": "8473"} in calico
