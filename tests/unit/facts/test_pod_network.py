# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gathering pod network facts, including whether NetworkPolicies are enforced."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import pod_network
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import Flannel
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import to_json
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

NOTHING = {"cilium": "", "calico": "", "vxlan": "", "autodetection": "", "unenforced": "", "unmanaged": {}}
NOTHING |= {"daemon_set": "", "enforcer": ""}
MANAGED = {"managedFields": [{"manager": "quorum.kubernetes"}]}
POLICY = [{"metadata": {"namespace": "shop", "name": "deny-all"}}]
AGENT = "quay.io/cilium/cilium:v1.20.5@sha256:aa72"


def items(found: list[dict[str, object]]) -> Result:
    return Result(0, json.dumps({"items": found}))


def daemon_set(name: str, container: str, kind: str = "containers") -> dict[str, object]:
    spec = {"template": {"spec": {kind: [{"name": container, "image": AGENT}]}}}
    return {"metadata": {"name": name, "namespace": "n", **MANAGED}, "spec": spec}


@pytest.mark.parametrize(
    ("sets", "policies", "expected"),
    [
        (["kube-flannel-ds"], POLICY, {**NOTHING, "unenforced": "shop/deny-all"}),
        (["kube-flannel-ds"], [], NOTHING),
        (["kube-flannel-ds", "kube-network-policies"], POLICY, {**NOTHING, "enforcer": "n/kube-network-policies"}),
        (["cilium"], POLICY, {**NOTHING, "cilium": "1.20.5", "enforcer": "n/cilium"}),
    ],
    ids=["flannel alone", "no policy", "flannel with help", "Cilium"],
)
def test_a_policy_without_effect_is_named(sets: list[str], policies: list[dict[str, object]], expected: object) -> None:
    daemons = [daemon_set(name, "cilium-agent" if name == "cilium" else name) for name in sets]
    runner = FakeRunner().on("/apis/apps/v1/daemonsets", items(daemons))
    runner.on("/apis/networking.k8s.io/v1/networkpolicies?limit=1", items(policies))
    assert to_json(pod_network.read(kubectl_of(runner))) == expected


@pytest.mark.parametrize(
    ("name", "container", "kind", "enforces"),
    [
        ("canal", "calico-node", "containers", True),
        ("weave-net", "weave-npc", "containers", True),
        ("antrea-agent", "antrea-agent", "containers", True),
        ("ovnkube-node", "ovn-controller", "containers", True),
        ("any-name", "kube-router", "containers", True),
        ("kube-flannel-ds", "kube-router", "initContainers", True),
        ("kube-flannel-ds", "remove-policy-rules", "initContainers", False),
        ("weave-scope-agent", "scope-agent", "containers", False),
        ("cilium-envoy", "cilium-envoy", "containers", False),
        ("calico-node-exporter", "calico-node-exporter", "containers", False),
    ],
)
def test_an_enforcer_is_known_by_its_container(name: str, container: str, kind: str, enforces: bool) -> None:
    runner = FakeRunner().on("/apis/apps/v1/daemonsets", items([daemon_set(name, container, kind)]))
    runner.on("/apis/networking.k8s.io/v1/networkpolicies?limit=1", items(POLICY))
    found = pod_network.read(kubectl_of(runner))
    assert (found.enforcer, found.unenforced) == ((f"n/{name}", "") if enforces else ("", "shop/deny-all"))


def agent(name: str, host_path: str = "/etc/cni/net.d", pods: int = 3) -> dict[str, object]:
    spec = {"template": {"spec": {"volumes": [{"emptyDir": {}}, {"hostPath": {"path": host_path}}]}}}
    return {"metadata": {"name": name, "namespace": "n"}, "spec": spec, "status": {"desiredNumberScheduled": pods}}


@pytest.mark.parametrize(
    ("daemon_sets", "expected"),
    [
        ([agent("kube-proxy", "/lib/modules")], ""),
        ([agent("antrea-agent", "/etc/cni/net.d/")], "n/antrea-agent"),
        ([agent("weave-net", "/etc")], "n/weave-net"),
        ([agent("istio-cni-node"), agent("kube-flannel-ds")], "n/kube-flannel-ds"),
        ([agent("calico-node", pods=0), agent("cilium")], "n/cilium"),
        ([agent("calico-node", pods=0)], ""),
    ],
)
def test_the_daemon_set_of_any_cni_plugin_is_found(daemon_sets: list[dict[str, object]], expected: str) -> None:
    runner = FakeRunner().on("/apis/apps/v1/daemonsets", items(daemon_sets))
    assert pod_network.cni_daemon_set(kubectl_of(runner)) == expected


def test_a_query_that_fails_is_not_an_empty_list() -> None:
    with pytest.raises(QuorumError, match="E2012"):
        pod_network.read(kubectl_of(FakeRunner()))


@pytest.mark.parametrize(
    ("spec", "mode"), [({"vxlanMode": "CrossSubnet"}, "CrossSubnet"), ({"ipipMode": "Always"}, "Never")]
)
def test_calico_is_found_with_the_encapsulation_of_its_pool(spec: dict[str, str], mode: str) -> None:
    pod = {"containers": [{"env": [{"name": "IP_AUTODETECTION_METHOD", "value": "interface=eth1"}]}]}
    metadata = {"name": "calico-node", "namespace": "calico-system", **MANAGED}
    daemons: list[dict[str, object]] = [{"metadata": metadata, "spec": {"template": {"spec": pod}}}]
    runner = FakeRunner().on("/apis/apps/v1/daemonsets", items(daemons))
    runner.on("/apis/crd.projectcalico.org/v1/ippools", items([{"spec": spec}]))
    runner.on("/apis/networking.k8s.io/v1/networkpolicies?limit=1", items([]))
    assert to_json(pod_network.read(kubectl_of(runner))) == {
        **NOTHING,
        "calico": "calico-system",
        "vxlan": mode,
        "autodetection": "interface=eth1",
    }


@pytest.mark.parametrize(("annotations", "expected"), [({}, 1400), ({"quorum.kubernetes/pod-mtu": "1350"}, 0)])
def test_the_mtu_of_flannel_is_a_legacy_one_until_it_is_annotated(annotations: dict[str, str], expected: int) -> None:
    found = {"metadata": {"namespace": "kube-flannel"}, "spec": {"selector": {}}}
    data = {"net-conf.json": '{"Backend": {"Type": "vxlan", "MTU": 1400}}'}
    runner = FakeRunner().on("get daemonset kube-flannel-ds", Result(0, json.dumps(found)))
    runner.on("get configmap", Result(0, json.dumps({"metadata": {"annotations": annotations}, "data": data})))
    assert pod_network.flannel(kubectl_of(runner)) == Flannel("kube-flannel", [], {}, "vxlan", expected)


def test_flannel_is_found_also_where_its_old_manifest_put_it() -> None:
    args, labels = ["--ip-masq", "--iface=eth1"], {"app": "flannel"}
    template = {"spec": {"containers": [{"name": "kube-flannel", "args": args}]}}
    found = {"spec": {"selector": {"matchLabels": labels}, "template": template}}
    new, old = ({**found, "metadata": {"namespace": name}} for name in ("kube-flannel", "kube-system"))
    settings = {"data": {"net-conf.json": '{"Backend": {"Type": "host-gw"}}'}}
    missing = Result(1, "", 'Error from server (NotFound): daemonsets.apps "kube-flannel-ds" not found')
    lists = [Result(0, json.dumps({"items": items})) for items in ([old], [])]
    runner = FakeRunner().on("get daemonset kube-flannel-ds", Result(0, json.dumps(new)), missing)
    runner.on("get daemonsets -n kube-system", *lists).on("get configmap", Result(0, json.dumps(settings)), missing)
    assert [pod_network.flannel(kubectl_of(runner)) for _time in range(3)] == [
        Flannel("kube-flannel", args, labels, "host-gw"),
        Flannel("kube-system", args, labels, ""),
        None,
    ]
