"""Arbitrary inventories and host facts produce findings, never a traceback."""

from __future__ import annotations

from typing import Any

import netaddr
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report as checks_report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import reading
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import accepted
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import RawInventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.other_tools import (
    COMPOUND_VARIABLES,
    SETTINGS,
)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import GROUPS, VARIABLES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import TODAY, deployed, world
from hypothesis import example, given, settings
from hypothesis import strategies as st

SCALARS = st.one_of(
    st.none(),
    st.booleans(),
    st.integers(),
    st.floats(allow_nan=False),
    st.text(max_size=30),
    st.sampled_from(
        [
            "1.37.1",
            "10.0.0.11",
            "10.0.0.11,fd00::1",
            "10.244.0.0/16",
            "10.0.0.0/8,fd00::/56",
            "fd00::/0",
            "0.0.0.0/0",
            "[::1]:6443",
            "api.example.com:6443",
            ":::",
            "",
            "6443",
        ]
    ),
    st.from_regex(r"[0-9a-f.:/\[\],-]{0,30}", fullmatch=True),
)
VALUES = st.recursive(
    SCALARS,
    lambda inner: (
        st.lists(inner, max_size=4)
        | st.dictionaries(
            st.text(max_size=10)
            | st.sampled_from(["name", "value", "key", "effect", "maxPods", "address", "port", "podSubnet"]),
            inner,
            max_size=4,
        )
    ),
    max_leaves=8,
)
NAMES = st.sampled_from(sorted(VARIABLES)) | st.from_regex(r"kube_[a-z_]{0,20}", fullmatch=True)
PLAIN = ["ansible_host", "ansible_port", *COMPOUND_VARIABLES]
PLAIN += [name for table in SETTINGS.values() for names in table.values() for name in names.split()]
HOSTS = ["cp1", "cp2", "w1", "W_1", "localhost", "-x", "10.0.0.9", "workers"]
GROUP_NAMES = [*GROUPS, "kube-node", "workers", "other"]
INVENTORIES = st.builds(
    lambda groups, values, plain: RawInventory(
        groups={"all": HOSTS, **groups},
        values={host: values.get(host, {}) for host in HOSTS},
        plain={host: plain.get(host, {}) for host in HOSTS},
        origins={host: {} for host in HOSTS},
        broken={host: {} for host in HOSTS},
        exposed={host: {} for host in HOSTS},
    ),
    st.dictionaries(st.sampled_from(GROUP_NAMES), st.lists(st.sampled_from(HOSTS), unique=True)),
    st.dictionaries(st.sampled_from(HOSTS), st.dictionaries(NAMES, VALUES, max_size=8)),
    st.dictionaries(st.sampled_from(HOSTS), st.dictionaries(st.sampled_from(PLAIN), VALUES, max_size=8)),
)


def internal(report: checks_report.Report) -> list[str]:
    """The findings about crashed checks."""
    return [str(finding) for finding in report.findings if finding.code == "E0999"]


@settings(max_examples=100)
@given(INVENTORIES)
def test_no_inventory_crashes_the_checks(raw: RawInventory) -> None:
    report = checks_report.check_inventory(raw, TODAY)
    assert internal(report) == []
    assert all("\n" not in line for line in report.lines)


def paths(data: Any, prefix: tuple[Any, ...] = ()) -> list[tuple[Any, ...]]:
    """Every path of keys in nested dicts and lists."""
    if isinstance(data, dict):
        keys: Any = list(data)
    elif isinstance(data, list):
        keys = range(len(data))
    else:
        return [prefix]
    return [prefix, *(path for key in keys for path in paths(data[key], (*prefix, key)))]


PATHS = [path for path in paths(deployed().facts) if len(path) > 1]


@settings(max_examples=100)
@given(
    st.lists(st.tuples(st.sampled_from(PATHS), VALUES), min_size=1, max_size=5), st.sampled_from(["build", "upgrade"])
)
@example([(("cp1", "configuration", "components"), {"unknown-component": []})], "build")
def test_no_host_facts_crash_the_checks(changes: list[tuple[tuple[Any, ...], Any]], purpose: str) -> None:
    made = deployed()
    made.purpose = purpose
    for path, value in changes:
        place: Any = made.facts
        try:
            for key in path[:-1]:
                place = place[key]
            place[path[-1]] = value
        except TypeError, KeyError, IndexError:
            continue
    assert internal(checks_report.check_hosts(made.context)) == []
    made.plan()


@settings(max_examples=60)
@given(INVENTORIES)
def test_any_inventory_without_errors_can_be_planned(raw: RawInventory) -> None:
    if checks_report.check_inventory(raw, TODAY).errors:
        return
    inventory = reading.inventory_of(raw, TODAY)
    assert cluster.make(inventory, {})["hosts"].keys() == set(inventory.hosts)  # type: ignore[attr-defined]  # a dict


TAKEN = accepted("1.37")
TEXTS = st.sampled_from(["", "0", "-1", "0s", "1m", "true", "a=b,c", "a<1", "/a", "10.0.0.11", "*", "-", "http://[:1"])


def flags_of(component: str) -> st.SearchStrategy[list[dict[str, str]]]:
    """Flags that a component has, with any text."""
    names = st.sampled_from(sorted(TAKEN[f"flags of {component}"]))
    return st.lists(st.fixed_dictionaries({"name": names, "value": TEXTS}), max_size=40)


@settings(max_examples=60)
@given(
    flags_of("kube-apiserver"),
    flags_of("kubelet"),
    st.dictionaries(st.sampled_from(sorted(TAKEN["KubeletConfiguration"])), VALUES | TEXTS, max_size=30),
)
def test_no_value_of_a_real_setting_crashes_the_checks(api: object, kubelet: object, fields: object) -> None:
    made = world(1, 1).set("kube_apiserver_extra_args", api).set("kube_kubelet_extra_args", kubelet)
    assert internal(checks_report.check_inventory(made.set("kube_kubelet_config", fields).raw, TODAY)) == []


# The checks compute with Python's ipaddress. netaddr is a second implementation, which says what they must find.
def cidrs(space: str, shortest: int, longest: int) -> st.SearchStrategy[Any]:
    """CIDRs in a space that is so small that they often overlap, or just do not."""
    whole = netaddr.IPNetwork(space)
    firsts = st.integers(0, 15).map(lambda step: whole.first + step * whole.size // 16)
    lengths = st.integers(shortest, longest)
    return st.builds(lambda *pair: netaddr.IPNetwork(pair, version=whole.version).cidr, firsts, lengths)


def edges(network: Any) -> st.SearchStrategy[Any]:
    """The addresses on both sides of a CIDR's borders."""
    numbers = (network.first - 1, network.first, network.first + 1, network.last, network.last + 1)
    return st.sampled_from([netaddr.IPAddress(number, network.version) for number in numbers])


def codes(**variables: object) -> set[str]:
    """The codes that an inventory of five nodes gets with these variables."""
    made = world()
    for name, value in variables.items():
        made.set(name, value, *(["w1"] if name == "kube_node_ip" else []))
    return {finding.code for finding in checks_report.check_inventory(made.raw, TODAY).findings}


CIDRS = st.sampled_from([cidrs("172.16.0.0/12", 10, 30), cidrs("fd00:1::/106", 104, 126)])


@settings(max_examples=150)
@given(st.data(), CIDRS)
def test_overlaps_and_sizes_are_those_that_netaddr_finds(data: st.DataObject, family: st.SearchStrategy[Any]) -> None:
    pods, services = data.draw(family), data.draw(family)
    node = data.draw(edges(pods) | edges(services))
    found = codes(kube_pod_subnet=str(pods), kube_service_subnet=str(services), kube_node_ip=str(node))
    assert ("E0303" in found) == bool(netaddr.IPSet(pods) & netaddr.IPSet(services))
    assert ("E0304" in found) == (node in netaddr.IPSet([pods, services]))
    assert ("E0307" in found) == (not 10 <= services.size <= 2**20)


@settings(max_examples=100)
@given(cidrs("172.16.0.0/12", 16, 26), st.integers(1, 4), st.sampled_from([14, 15, 62, 63, 126, 127, 254, 255]))
def test_node_and_pod_capacity_matches_netaddr(pods: Any, bits: int, max_pods: int) -> None:
    mask = pods.prefixlen + bits
    parts = list(pods.subnet(mask))
    found = codes(kube_pod_subnet=str(pods), kube_node_cidr_mask=mask, kube_kubelet_config={"maxPods": max_pods})
    assert ("E0309" in found) == (len(parts) < 5)
    assert ("E0310" in found) == (len(list(parts[0].iter_hosts())) < max_pods)


@settings(max_examples=100)
@given(st.data(), cidrs("172.16.0.0/12", 14, 20))
def test_overlaps_of_the_service_address_range_match_netaddr(data: st.DataObject, pods: Any) -> None:
    first, last = sorted((data.draw(edges(pods)), data.draw(edges(pods))))
    found = codes(
        kube_pod_subnet=str(pods), kube_addons=["load-balancer"], kube_load_balancer_addresses=[f"{first}-{last}"]
    )
    assert ("E0465" in found) == bool(netaddr.IPSet(netaddr.IPRange(first, last)) & netaddr.IPSet(pods))
