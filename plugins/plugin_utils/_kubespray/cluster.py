# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The surveys of all hosts, and what follows from them about the cluster."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import ClusterSurvey, Survey
from ...module_utils._api import collection_version
from ...module_utils._core import versions
from ...module_utils._distro import kubespray
from ...module_utils._facts.model import HostFacts
from ...module_utils._host.runtime import CONTAINERD, by_socket
from ...module_utils._kubeadm.drift import EXTERNAL_ETCD, Configuration, value_at
from ...module_utils._kubeadm.host_state import COMPLETE
from .._plan import runtime_ownership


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
    def etcd_pin(self) -> str:
        """The image tag of stacked etcd if it has an older minor version than kubeadm's, otherwise ""."""
        default = versions.etcd_version(versions.components_or_newest(versions.parse(self.version)).etcd)
        running = versions.parse(self.etcd_version)
        return (
            versions.etcd_tag(running) if self.is_stacked and running and default and running[:2] < default[:2] else ""
        )

    @cached_property
    def is_kubesprays(self) -> bool:
        return any(host.begun or layout.NODE in host.pending for host in self.hosts.values())

    @property
    def has_etcd_pods(self) -> bool:
        return not value_at(self.api.stored.cluster, EXTERNAL_ETCD)

    @property
    def is_stacked(self) -> bool:
        """Whether etcd is stacked after the adoption."""
        return self.has_etcd_pods or self.members.keys() == self.control_planes.keys()

    @property
    def has_work(self) -> bool:
        return self.is_kubesprays or not all(host.setup.managed for host in (self.nodes or self.hosts).values())

    @property
    def is_finalized(self) -> bool:
        """Whether cluster.yml has ever reached its end."""
        return any(collection_version.recorded(self.api.nodes))

    @property
    def is_untouched(self) -> bool:
        """Whether no node was changed yet, so that all original settings can still be read."""
        if not self.is_kubesprays:
            return not any(host.setup.managed for host in self.nodes.values())
        has_begun = any(host.begun for host in self.hosts.values())
        return not has_begun or all(layout.NODE in one.pending and not one.interrupted for one in self.nodes.values())

    def unmanaged_runtime(self, host: Survey) -> runtime_ownership.Unmanaged | None:
        facts = HostFacts(
            state=COMPLETE,
            kubespray=kubespray.MANAGED if host.is_kubesprays else "",
            versions={CONTAINERD.name: host.containerd_version},
            package_states=host.packages,
            existing_setup=host.setup,
        )
        return runtime_ownership.find(facts, by_socket(host.runtime_endpoint), self.version)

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
            "backup": list(self.control_planes)
            if self.is_untouched and (self.is_kubesprays or self.is_stacked)
            else [],
            "second_backup": list(self.control_planes) if self.is_kubesprays else [],
            "one_by_one": [*workers[:1], *(name for name in pending if name in self.control_planes)],
            "in_batches": workers[1:],
            "etcd": list(self.members),
            "control_planes": list(self.control_planes) if is_unfinished else [],
            "proxy": self.needing(layout.PROXY),
        }
