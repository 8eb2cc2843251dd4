# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""TCP and UDP must reach each node's pod CIDR. Probe pods are created only where the tunnel address does not decide."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import pod_traffic
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items, node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of

FLANNEL, OTHER = "kube-flannel/kube-flannel-ds", "kube-system/antrea-agent"
DENIED = Result(1, "", 'Error from server: admission webhook "images.example.com" denied the request: no registry')


class Site:
    """Nodes n0, n1 and so on, with dual-stack pod CIDRs. `lose` returns the protocol that an address loses."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, lose: Callable[[str], str], count: int = 3) -> None:
        self.nodes = [node(f"n{number}") for number in range(count)]
        for number, one in enumerate(self.nodes):
            one["spec"]["podCIDRs"] = [f"10.{number // 256}.{number % 256}.0/24", f"fd00:{number}::/64"]
        self.pods: list[dict[str, Any]] = []
        self.created: list[str] = []
        self.probed: list[str] = []
        self.warnings: list[str] = []
        self.clock = FakeClock()
        self.runner = FakeRunner().on("ping").on("apply", self._apply).on("delete pod", self._delete)
        self.runner.on("get pods", lambda _argv, _stdin: items(*self.pods))
        monkeypatch.setattr(pod_traffic.overlay, "lost_protocol", lambda ip: self.probed.append(ip) or lose(ip))
        monkeypatch.setattr(pod_traffic, "warn", self.warnings.append)

    def _apply(self, _argv: list[str], stdin: str | None) -> Result:
        for pod in yaml.safe_load_all(stdin or ""):
            name = pod["spec"]["nodeName"]
            self.created.append(name)
            self.pods.append(
                {**pod, "status": {"podIPs": [{"ip": f"10.0.{name[1:]}.2"}, {"ip": f"fd00:{name[1:]}::2"}]}}
            )
        return Result(0)

    def _delete(self, argv: list[str], _stdin: str | None) -> Result:
        self.pods = [pod for pod in self.pods if pod["metadata"]["name"] not in argv]
        return Result(0)

    def verify(self, daemon_set: str = FLANNEL, changed: Sequence[str] = ()) -> None:
        traffic = pod_traffic.PodTraffic(kubectl_of(self.runner), self.runner, self.clock, self.clock.sleep)
        traffic.verify(self.nodes, daemon_set, changed)


def test_a_healthy_cluster_of_1000_nodes_needs_one_query_and_no_pod(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch, lambda _ip: "", 1000)
    site.verify(changed=["n7"])
    assert (len(set(site.probed)), len(site.runner.calls)) == (2000, 1)


@pytest.mark.parametrize(
    ("prefix", "protocol", "ping", "expected"),
    [
        ("10.0.2.", "TCP", 0, "to n2, ping passes, but TCP does not"),
        ("10.0.2.", "UDP", 0, "to n2, ping passes, but UDP does not"),
        ("fd00:2:", "TCP", 0, "to n2, ping passes, but TCP over IPv6 does not"),
        ("10.0.2.", "TCP", 1, "to n2, TCP fails"),
    ],
)
def test_a_loss_names_node_and_protocol(
    monkeypatch: pytest.MonkeyPatch, prefix: str, protocol: str, ping: int, expected: str
) -> None:
    site = Site(monkeypatch, lambda ip: protocol if ip.startswith(prefix) else "")
    site.runner.on("ping -c", Result(ping))
    with pytest.raises(QuorumError, match=f"E2769 .*: {expected}.*kube_network_port"):
        site.verify()
    assert (site.created, site.pods) == (["n2"], [])


def test_a_host_firewall_and_the_hold_of_new_pods_are_no_loss(monkeypatch: pytest.MonkeyPatch) -> None:
    site: Site = Site(monkeypatch, lambda ip: "TCP" if ip.endswith(".0") or site.clock() < start + 2 else "", 50)
    start = site.clock()
    site.verify(changed=["n40"])
    assert (site.created[0], len(site.created), site.pods) == ("n40", pod_traffic.MAX_PODS, [])


def test_calico_and_cilium_need_no_pod(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch, lambda _ip: "", 1)
    site.nodes[0]["metadata"]["annotations"] = {"projectcalico.org/IPv4VXLANTunnelAddr": "10.9.0.1"}
    addresses = [{"type": "InternalIP", "ip": "192.0.2.1"}, {"type": "CiliumInternalIP", "ip": "10.9.0.2"}]
    listed = {"items": [{"metadata": {"name": "n0"}, "spec": {"addresses": addresses}}]}
    site.runner.on("get --raw /apis/cilium.io/v2/ciliumnodes", Result(0, json.dumps(listed)))
    site.verify("kube-system/calico-node", ["n0"])
    site.verify("kube-system/cilium", ["n0"])
    assert (site.probed, site.created) == (["10.9.0.1", "10.9.0.2"], [])


def test_with_another_plugin_only_changed_nodes_get_a_pod(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch, lambda _ip: "")
    site.verify(OTHER, ["n1"])
    assert site.created == ["n1"]


def test_a_rejected_pod_fails_the_run_only_after_a_loss(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch, lambda _ip: "TCP")
    site.runner.on("kubectl apply", DENIED)
    site.verify(OTHER, ["n1"])
    assert "images.example.com" in site.warnings[0]
    with pytest.raises(QuorumError, match=r"E2769 .*images\.example\.com.*handover_verify_traffic=false"):
        site.verify()


def test_a_brief_loss_is_waited_out_although_the_pod_is_rejected(monkeypatch):
    site = Site(monkeypatch, lambda ip: "TCP" if ip == "10.0.2.0" and site.clock() < start + 30 else "")
    start = site.clock()
    site.runner.on("kubectl apply", DENIED)
    site.verify()
    assert (site.probed.count("10.0.1.0"), site.warnings) == (1, [])


def test_the_pod_passes_a_policy_that_requires_an_image_tag():
    (container,) = pod_traffic.probe_pod("n0")["spec"]["containers"]
    assert container["image"].partition(":")[2] not in ("", "latest")


def test_the_pod_of_an_interrupted_run_is_deleted(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch, lambda _ip: "")
    site.pods = [{"metadata": {"name": "quorum-network-probe-3"}}]
    site.verify()
    assert site.pods == []
