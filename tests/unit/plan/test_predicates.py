"""Predicates that preflight checks and check.yml share."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import Version
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import predicates
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.predicates import ClockOffset


def test_a_slow_response_is_not_clock_skew() -> None:
    slow = predicates.clock_offset(sent=100, first_reading=110, last_reading=111, received=120)
    assert slow == ClockOffset(-9, 10)
    assert predicates.skewed_clocks({"a": slow, "b": ClockOffset(-1, 1)}) == {}
    assert predicates.largest_clock_skew({"a": slow, "b": ClockOffset(-1, 1)})[2] == 0


def test_clock_skew_is_the_gap_between_the_bounds() -> None:
    offsets = {"a": ClockOffset(30, 31), "b": ClockOffset(-1, 1), "c": ClockOffset(-1, 1), "d": ClockOffset(-9, -8)}
    assert predicates.largest_clock_skew(offsets) == ("a", "d", 38)
    assert predicates.skewed_clocks(offsets) == {"a": 29, "d": -7}
    assert predicates.largest_clock_skew({"a": offsets["a"]}) == ("", "", 0)


def test_swap_blocks_the_kubelet_unless_it_is_allowed() -> None:
    assert predicates.swap_blocks_kubelet(["/swapfile"], swap_allowed=False)
    assert not predicates.swap_blocks_kubelet(["/swapfile"], swap_allowed=True)
    assert not predicates.swap_blocks_kubelet([], swap_allowed=False)


def test_only_mount_points_above_a_directory_count() -> None:
    unmounted = ["/var/", "/var/lib/etc", "/var/lib/etcd", "/var/lib/etcd/wal"]
    assert predicates.missing_mounts("/var/lib/etcd", unmounted) == ["/var/", "/var/lib/etcd"]


def test_nodes_are_compared_with_the_inventory_in_both_directions() -> None:
    assert predicates.unknown_nodes(["a", "b"], {"a", "c"}) == ["b"]
    assert predicates.unregistered_hosts({"h1": "a", "h2": "c"}, {"a", "b"}) == ["h2"]
    assert predicates.unregistered_hosts({"h1": "a"}, ()) == []


def test_only_older_nodes_lag() -> None:
    kubelets = {"a": Version(1, 35, 0), "b": Version(1, 36, 0), "c": Version(1, 37, 0)}
    assert predicates.lagging_nodes(kubelets, kubelets["b"]) == {"a": kubelets["a"]}
