# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the steps of a route change and download, for the plan that precedes the first one."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...module_utils._adoption import containerd
from ...module_utils._core import versions
from ...module_utils._lifecycle import upgrade_plan
from ...module_utils._lifecycle.upgrade_sources import Sources
from .._inventory.model import Inventory
from . import cluster, corrections, images, packages, route, runtime_ownership, stacked_etcd
from .state import Facts


class _Changes(NamedTuple):
    step: route.Step
    inventory: Inventory
    etcd: list[str]  # the image tags that stacked etcd passes through
    containerd: dict[str, list[str]]  # the version patterns of each hand-over, by host


class Preview:
    def __init__(self, inventory: Inventory, facts: Facts, steps: Sequence[route.Step]) -> None:
        self._inventory, self._facts = inventory, facts
        self._first = cluster.first_control_plane(inventory, facts)
        self._etcd = stacked_etcd.StackedEtcd(inventory, facts, facts[self._first], ())
        self._changes = list(self._simulate(steps))

    def _simulate(self, steps: Sequence[route.Step]) -> Iterator[_Changes]:
        running = None if self._etcd.is_external else min(self._etcd.running.values(), default=None)
        swaps = {host: found for host in self._inventory.nodes if (found := self._hand_over(host))}
        for step in steps:
            inventory, tags = route.at_step(self._inventory, step.version), []
            tag = stacked_etcd.pin(inventory).tag or self._etcd.fixed_tag() or self._etcd.patched_tag(inventory)
            tag = tag or stacked_etcd.default_tag(inventory)
            target, default = map(versions.etcd_version, (tag, stacked_etcd.default_tag(inventory)))
            if target and default and target[:2] > default[:2]:  # see `StackedEtcd.obstacle`
                tag, target = versions.etcd_tag(default), default
            if running and target and target > running:
                via = versions.etcd_intermediate(running, target)
                tags, running = [versions.etcd_tag(via), tag] if via else [tag], target
            yield _Changes(step, inventory, tags, {host: swaps.pop(host) for host in step.kubelets if host in swaps})

    def _hand_over(self, host: str) -> list[str]:
        inventory, facts = self._inventory, self._facts.get(host)
        found = runtime_ownership.unmanaged(inventory, host, facts)
        if not (found and found.version and runtime_ownership.is_handed_over(inventory, host, facts)):
            return []
        return containerd.route(found.version, packages.containerd_pattern(inventory, self._facts, host))

    def lines(self) -> list[str]:
        rows = [
            ("Kubernetes", "etcd", "drained for a new kubelet" if len(self._inventory.nodes) > 1 else "new kubelet")
        ]
        for step, _inventory, tags, swaps in self._changes:
            etcd = ", then ".join(tag.removesuffix("-0") for tag in tags)
            rows.append((str(step.version), etcd or "-", upgrade_plan.host_list(step.kubelets) or "-"))
            for patterns in dict.fromkeys(map(tuple, swaps.values())):
                hosts = upgrade_plan.host_list([host for host in swaps if tuple(swaps[host]) == patterns])
                rows.append(("", "", f"containerd {', then '.join(patterns)}: {hosts}"))
        width = max(len(etcd) for _version, etcd, _nodes in rows)
        lines = [f"{version:<10}  {etcd:<{width}}  {nodes}" for version, etcd, nodes in rows]
        if len(self._inventory.control_planes) == 1:
            lines.append(upgrade_plan.API_DOWNTIME)
        return lines

    def sources(self, skips_first: bool) -> dict[str, list[Sources]]:
        """What to try, on one node of each kind. A control plane needs all images, so only the first one pulls them.

        Every node tries its own hand-over. The first step can be skipped if it is about to download everything anyway.
        """
        samples: dict[str, str] = {}
        hosts = list(filter(self._facts.__contains__, (self._first, *self._inventory.nodes)))
        for host in hosts:
            facts, repository = self._facts[host], self._inventory.text("kube_package_repository", host)
            samples.setdefault(str((facts.os, facts.machine and facts.machine["arch"], repository)), host)
        changes = self._changes[skips_first:]
        found = {host: list(self._sources_of(host, changes, host in samples.values())) for host in hosts}
        return {host: steps for host, steps in found.items() if steps}

    def _sources_of(self, host: str, changes: Sequence[_Changes], is_sample: bool) -> Iterator[Sources]:
        previous_etcdutl = ""
        for step, inventory, tags, swaps in changes:
            is_running = f"v{step.version}" == self._facts[self._first].cluster_version
            if not (host in swaps or (is_sample and (step.kubelets or not is_running))):
                continue
            pulls, etcdutl = [], ""
            if host == self._first and not is_running:
                pulls = [one for one in images.required_images(inventory)["control_plane"] if "/etcd:" not in one]
                pulls += [images.etcd_image(inventory, tag) for tag in tags]
                etcdutl = cluster.etcd_version(inventory)
            yield {
                "version": str(step.version),
                "packages": ["kubeadm", "kubectl", *["kubelet"] * bool(step.kubelets)] if is_sample else [],
                "containerd": swaps.get(host, []),
                "images": pulls,
                "etcdutl": "" if etcdutl == previous_etcdutl else etcdutl,
                "validates": not corrections.are_due(self._inventory, self._facts),
            }
            previous_etcdutl = etcdutl
