"""The hosts' no_proxy value, which must not change unnecessarily."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import joins
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

URL = "http://proxy.example.com:3128"


def without_proxy(made: World, host: str = "cp1") -> list[str]:
    """The names and CIDRs that bypass the host's proxy."""
    return list(made.plan()["hosts"][host]["no_proxy"].split(","))


def test_the_cluster_is_reached_without_the_proxy() -> None:
    made = with_endpoint().set("kube_http_proxy", URL).set("kube_no_proxy", "mirror.example.com, 192.0.2.0/24")
    assert without_proxy(made) == [
        *("localhost", "127.0.0.0/8", "::1", "10.0.0.0/24", "10.96.0.0/12", "10.244.0.0/16", "api.example.com"),
        *(".svc", ".cluster.local", "mirror.example.com", "192.0.2.0/24"),
    ]
    assert "fd00:10:96::/112" in without_proxy(dual_stack().set("kube_https_proxy", URL))


def test_hosts_without_a_proxy_need_no_exceptions() -> None:
    assert without_proxy(world().set("kube_http_proxy", URL, "w1")) == [""]


def test_a_new_node_and_a_run_with_limit_do_not_change_the_value_on_the_others() -> None:
    """containerd would restart for it."""
    made = deployed().set("kube_http_proxy", URL)
    made.facts["cp1"]["addresses"][0]["prefix"] = 16
    before = without_proxy(made)
    joins("w3", "10.0.200.31")(made)
    assert without_proxy(made) == before
    del made.facts["w2"]
    assert without_proxy(made) == before
    joins("w4", "10.7.0.4")(made)
    assert sorted(set(without_proxy(made)) - set(before)) == ["10.7.0.0/24"]
