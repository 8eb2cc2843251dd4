# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The surveys of all hosts, and what follows from them about the cluster."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import ClusterSurvey, Survey
from ...module_utils._kubeadm.drift import Configuration


@dataclass(frozen=True)
class Cluster:
    """The role of a host follows from its files, not from its groups."""

    hosts: Mapping[str, Survey]

    @cached_property
    def control_planes(self) -> dict[str, Survey]:
        return {name: host for name, host in self.hosts.items() if host.running or host.cluster_error}

    @cached_property
    def nodes(self) -> dict[str, Survey]:
        return {name: host for name, host in self.hosts.items() if host.node_name}

    @cached_property
    def members(self) -> dict[str, Survey]:
        """The hosts with kubespray's etcd service."""
        return {name: self.hosts[name] for name in self.needing(layout.ETCD)}

    @cached_property
    def api(self) -> ClusterSurvey:
        """Empty if no API server responds."""
        return next((host.cluster for host in self.hosts.values() if host.cluster), ClusterSurvey(Configuration()))

    @property
    def first_control_plane(self) -> Survey:
        return next(iter(self.control_planes.values()))

    @property
    def version(self) -> str:
        return str(self.api.stored.cluster.get("kubernetesVersion", "")).lstrip("v")

    @property
    def etcd_version(self) -> str:
        return "".join(self.api.etcd["versions"][:1]) if self.api.etcd else ""

    @property
    def is_stacked(self) -> bool:
        return self.members.keys() == self.control_planes.keys()

    @property
    def has_work(self) -> bool:
        return any(host.begun or layout.NODE in host.pending for host in self.hosts.values())

    @property
    def is_untouched(self) -> bool:
        """Whether no node was switched yet, so that all of kubespray's settings can still be read."""
        has_begun = any(host.begun for host in self.hosts.values())
        return not has_begun or all(layout.NODE in one.pending and not one.interrupted for one in self.nodes.values())

    def needing(self, step: str) -> list[str]:
        return [name for name, host in self.hosts.items() if step in host.pending]

    def groups(self) -> dict[str, list[str]]:
        """The hosts of each play of adopt.yml in rollout order: a worker, the control planes, the other workers."""
        pending = self.needing(layout.NODE)
        workers = [name for name in pending if name not in self.control_planes]
        is_unfinished = bool(pending) or any(host.unfinished for host in self.hosts.values())
        return {
            "hosts": list(self.hosts),
            "unfinished": list(self.hosts) if is_unfinished else [],
            "backup": list(self.control_planes) if self.is_untouched else [],
            "one_by_one": [*workers[:1], *(name for name in pending if name in self.control_planes)],
            "in_batches": workers[1:],
            "etcd": list(self.members),
            "control_planes": list(self.control_planes) if is_unfinished else [],
            "proxy": self.needing(layout.PROXY),
        }
