# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The state of kubeadm on a host right before init or join. It may have changed since the plan."""

from __future__ import annotations

from dataclasses import replace

from .._core.disk import Disk
from .._core.runner import Runner
from .._kubeadm import cluster_facts, host_state
from .._kubeadm.disk_facts import OnDisk


def read(runner: Runner, disk: Disk, on_disk: OnDisk, node: str) -> host_state.State:
    """The current state of this host. The cluster is queried only if no file is missing."""
    current = host_state.classify(on_disk.observed)
    if current.state != host_state.COMPLETE and not current.leftovers:
        return current
    if on_disk.api:
        from .gather import observed_with_cluster, query_cluster  # a new host need not compile all probes

        return host_state.classify(observed_with_cluster(on_disk, query_cluster(runner, disk, on_disk.api, 0), node))
    exists = cluster_facts.local_node_exists(runner, on_disk.node_name or node)
    return host_state.classify(replace(on_disk.observed, node_exists=exists))
