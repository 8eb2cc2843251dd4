# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Building blocks for the cases: ways to make a valid inventory invalid."""

from __future__ import annotations

import copy
from collections.abc import Callable
from typing import Any, NamedTuple

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, bare, clusters, node, world

CONF = "kube_cluster_configuration"
KUBELET = "kube_kubelet_config"


class Case(NamedTuple):
    """`wrong` modifies the result of `right`. The finding must have this code, location and text.

    test_advice.py follows advice to write, rename, remove or add something. `fix` implements any other advice, or says
    why no test can.
    """

    code: str
    wrong: Change
    place: str
    text: str
    right: Callable[[], World] = world
    fix: Change | tuple[Change, ...] | str = ()

    @property
    def name(self) -> str:
        """The test ID."""
        return f"{self.code} {self.place} {self.text}"[:70]


def changed(right: Callable[[], World], *changes: Change) -> World:
    """A world with changes that keep it valid."""
    made = right()
    for change in changes:
        change(made)
    return made


def repaired(made: World) -> None:
    """Follow advice about the hosts or the cluster, by restoring their state from before the mistake."""
    made.facts.update(copy.deepcopy(made.sound))


def reset(*hosts: str) -> Change:
    """Reset these hosts."""
    return lambda made: [made.facts.update({host: bare(host, made.address(host))}) for host in hosts]


def unset(name: str, *hosts: str) -> Change:
    """Remove a variable."""
    return lambda made: made.unset(name, *hosts)


def grouped(name: str, *hosts: str) -> Change:
    """Set the members of a group."""
    return lambda made: made.group(name, *hosts)


def value(name: str, what: object, *hosts: str) -> Change:
    """Set a variable."""
    return lambda made: made.set(name, what, *hosts)


def fact(host: str, *path_and_value: Any) -> Change:
    """Set a fact of a host: the keys that lead to it, then the value."""

    def change(made: World) -> None:
        place = made.facts[host]
        for key in path_and_value[:-2]:
            place = place[key]
        place[path_and_value[-2]] = path_and_value[-1]

    return change


def configured(*path_and_value: Any) -> Change:
    """Set a value in the running cluster's ClusterConfiguration."""

    def change(made: World) -> None:
        for cluster in clusters(made):
            place = cluster["cluster_configuration"]
            for key in path_and_value[:-2]:
                place = place[key]
            place[path_and_value[-2]] = path_and_value[-1]

    return change


def both(*changes: Change) -> Change:
    """Several changes that make one mistake."""
    return lambda made: [change(made) for change in changes]


def moved_group(old: str, new: str) -> Change:
    """Misspell a group."""
    return lambda made: made.raw.groups.__setitem__(new, made.raw.groups.pop(old))


def args(*names: str, value: str = "x") -> list[dict[str, str]]:
    """Flags, each with a value."""
    return [{"name": name, "value": value} for name in names]


def etcd_args(**flags: str) -> dict[str, Any]:
    """A ClusterConfiguration with etcd flags; _ stands for -."""
    listed = [{"name": name.replace("_", "-"), "value": text} for name, text in flags.items()]
    return {"etcd": {"local": {"extraArgs": listed}}}


def interface(host: str, name: str, address: str, prefix: int) -> Change:
    """Give a host another interface."""
    record = {"interface": name, "address": address, "prefix": prefix, "mtu": 1500}
    return lambda made: made.facts[host]["addresses"].append(record)


def moved(host: str, address: str) -> Change:
    """The host was given another address, and the inventory says so."""

    def change(made: World) -> None:
        made.set("ansible_host", address, host)
        made.facts[host]["addresses"][0]["address"] = address

    return change


def cloned(original: str, host: str, address: str = "10.0.0.31") -> Change:
    """A copy of a joined machine, with another address, is added to the original's group."""

    def change(made: World) -> None:
        made.add(host, address)
        made.raw.values[host] = dict(made.raw.values[original])
        made.raw.groups["kube_control_plane" if made.inventory.is_control_plane(original) else "kube_node"].append(host)
        own = {name: made.facts[host][name] for name in ("addresses", "hostname", "machine_id")}
        made.facts[host] = copy.deepcopy(made.facts[original]) | own

    return change


def joins(host: str, address: str = "10.0.0.31", **facts: Any) -> Change:
    """A new worker."""

    def change(made: World) -> None:
        made.add(host, address)
        made.raw.groups["kube_node"].append(host)
        made.facts[host]["kubeadm"].update(facts)

    return change


def node_versions(**versions: str) -> Change:
    """Kubelet versions of the running cluster's nodes."""

    def change(made: World) -> None:
        for cluster in clusters(made):
            cluster["nodes"] = [
                node(one["name"], versions.get(one["name"], one["version"].lstrip("v"))) for one in cluster["nodes"]
            ]
        for host, version in versions.items():
            made.facts[host]["versions"].update(kubeadm=version, kubelet=version)

    return change


def cluster_at(version: str) -> Change:
    """The running cluster is at another version."""

    def change(made: World) -> None:
        for cluster in clusters(made):
            cluster["cluster_configuration"]["kubernetesVersion"] = f"v{version}"
            cluster["nodes"] = [node(one["name"], version) for one in cluster["nodes"]]

    return change


def etcd_runs(version: str) -> Change:
    """The running cluster's members run another version."""
    return lambda made: [
        member.update(version=version) for cluster in clusters(made) for member in cluster["etcd"]["members"]
    ]
