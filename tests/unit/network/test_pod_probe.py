"""The node's CNI plugins set up and tear down the probe's network namespace."""

from __future__ import annotations

import contextlib
import json
import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import pod_probe
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

FLANNEL = {"name": "cbr0", "cniVersion": "0.3.1", "plugins": [{"type": "flannel"}, {"type": "portmap"}]}


@pytest.fixture(autouse=True)
def _without_root(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pod_probe, "namespace", lambda: os.open("/proc/self/ns/net", os.O_RDONLY))


def node(folder: Path) -> Host:
    """A node with flannel's configuration and another one that comes later."""
    host = Host(folder).write("/etc/cni/net.d/10-flannel.conflist", json.dumps(FLANNEL))
    return host.write("/etc/cni/net.d/99-other.conf", json.dumps({"name": "x", "type": "bridge"}))


def test_each_plugin_gets_the_result_of_the_one_before(tmp_path: Path) -> None:
    runner = FakeRunner().on("/opt/cni/bin/flannel", Result(0, '{"ips": [1]}')).on("/opt/cni/bin/portmap")
    with pod_probe.network(runner, node(tmp_path).disk) as path:
        assert os.path.samefile(path, "/proc/self/ns/net")
        assert json.loads(runner.calls[-1].stdin or "")["prevResult"] == {"ips": [1]}
    assert not os.path.exists(path)
    assert {call.env["CNI_NETNS"] for call in runner.calls} == {path}
    calls = [(Path(call.argv[0]).name, call.env["CNI_COMMAND"]) for call in runner.calls]
    removed = [("portmap", "DEL"), ("flannel", "DEL")]  # first what a killed run has left
    assert calls == [*removed, ("flannel", "ADD"), ("portmap", "ADD"), *removed]


def test_plugin_error_is_reported_and_cleaned_up(tmp_path: Path) -> None:
    refused = Result(1, json.dumps({"code": 11, "msg": "no IP addresses available in range set"}))
    runner = FakeRunner().on("/opt/cni/bin/flannel", refused).on("/opt/cni/bin/portmap")
    with (
        pytest.raises(pod_probe.NoNetworkError, match="flannel failed: no IP addresses"),
        pod_probe.network(runner, node(tmp_path).disk),
    ):
        pytest.fail("there is no network")
    assert [call.env["CNI_COMMAND"] for call in runner.calls[-3:]] == ["ADD", "DEL", "DEL"]


def test_cni_that_requires_a_real_pod_is_unsupported(tmp_path: Path) -> None:
    assert pod_probe.is_supported(node(tmp_path).disk)
    assert not pod_probe.is_supported(Host(tmp_path / "without").disk)
    cilium = Host(tmp_path / "c").write("/etc/cni/net.d/05-cilium.conflist", '{"plugins": [{"type": "cilium-cni"}]}')
    assert not pod_probe.is_supported(cilium.disk)


@pytest.mark.parametrize("tools", [("iptables", "ip6tables"), ("iptables",), ()], ids=str)
def test_the_probe_passes_the_chain_for_new_pods_only_while_it_runs(tmp_path: Path, tools: tuple[str, ...]) -> None:
    """`tools` are those that have the chain."""
    added = Result(0, json.dumps({"interfaces": [{"name": name} for name in ("cni0", "veth12ab", "eth0")]}))
    runner = FakeRunner().on("/opt/cni/bin/flannel", added).on("/opt/cni/bin/portmap", added)
    for tool in tools:
        runner.on(tool)

    def rules(action: str) -> list[str]:
        return [line for line in runner.lines() if f" {action} " in line]

    rule = "KUBE-NEW-PODS -m physdev --physdev-in veth12ab -j ACCEPT"
    with contextlib.suppress(TimeoutError), pod_probe.network(runner, node(tmp_path).disk):
        assert (rules("-I"), rules("-D")) == ([f"iptables -w -I {rule}", f"ip6tables -w -I {rule}"], [])
        raise TimeoutError
    assert rules("-D") == [f"{tool} -w -D {rule}" for tool in tools]
    assert runner.calls[-1].env["CNI_COMMAND"] == "DEL"


def test_the_chain_is_the_one_that_the_enforcer_creates() -> None:
    script = Path(pod_probe.__file__).resolve().parents[3] / "roles/network/files/policy-rules.sh"
    assert pod_probe.NEW_PODS_CHAIN in script.read_text(encoding="utf-8")
