# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster through its whole lifecycle: its current inventory, and assertions about its runs."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from lab.sources import release_of
from tests.support.clients.watch import Seen, Watch
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Host, Inventory, node_name, part
from tests.support.hosts.nodes import Lab
from tests.support.inspection import snapshot
from tests.support.runs.playbook import Outcome, changed_tasks
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

NODE_LIST = "/usr/local/lib/quorum-kubelet-certificates.json"
INTERVAL = 0.5  # seconds between requests; at 0.1 the clients and five idle control planes need more than two cores


class Life(Site):
    """A cluster on a changing subset of the lab's hosts."""

    def __init__(self, lab: Lab, whole: Inventory, folder: Path) -> None:
        super().__init__("life", whole, folder)
        self.lab, self._whole = lab, whole

    @property
    def every_control_plane(self) -> list[str]:
        """All the lab's control plane hosts, including those outside the current inventory."""
        return [host.name for host in self._whole.control_planes]

    def set_control_planes(self, *names: str) -> None:
        """Edit the inventory to list exactly these control planes."""
        others = set(self.every_control_plane) - set(names)
        self.inventory = part(self._whole, set(self._whole.hosts) - others)

    def set_version(self, kubernetes: str) -> None:
        """Add this version to the mirror, and set kube_version to it."""
        self.lab.offer(kubernetes)
        self.set_control_planes(*(host.name for host in self.inventory.control_planes))

    def host(self, name: str) -> Host:
        """Any lab host, even one outside the current inventory."""
        return self._whole.hosts[name]

    def refused(self, code: str, playbook: str, *arguments: str) -> float:
        """Run a playbook, which must fail with this code before any change, and return its duration."""
        outcome, _errors = self.run(playbook, *arguments)
        assert outcome.rc != 0
        assert f"{code} " in self.last_log()
        assert outcome.changed == {}
        return outcome.seconds

    @contextlib.contextmanager
    def watch(self) -> Iterator[Watch]:
        """Run clients. etcd gets CPU priority, because it times out when all nodes compete for the CPUs."""
        with prioritize_servers(self.lab.containers()), Watch(self.config, INTERVAL) as watch:
            yield watch

    def watched(self, playbook: str, *arguments: str) -> tuple[Outcome, Seen]:
        """Run a playbook, which must succeed, and return its outcome and the clients' results."""
        with self.watch() as watch:
            return self.succeed(playbook, *arguments, minutes=20), watch.seen()

    def assert_only_the_node_list_changed(self, before: snapshot.Snapshot) -> None:
        """The control planes must learn which nodes may get a serving certificate. Nothing else changes or restarts."""
        lines = snapshot.differences(before, snapshot.take_of([self.host(name) for name in before]))
        approvers = [host for host in self.inventory.control_planes if host.name in before]
        assert {tuple(line.split(": ")[:2]) for line in lines} == {(host.name, NODE_LIST) for host in approvers}
        for text in remote.on_all(approvers, f"cat {NODE_LIST}").values():
            assert set(json.loads(text)) == set(map(node_name, self.inventory.kubernetes_hosts))

    def unchanged(self, playbook: str, *arguments: str) -> None:
        """Run a playbook that must have nothing to do."""
        outcome, errors = self.run(playbook, *arguments)
        assert errors == ""
        assert outcome.changed == {}, changed_tasks(self.last_log())
        assert set(outcome.recap) >= {host.name for host in self.inventory.kubernetes_hosts}

    def versions(self) -> dict[str, str]:
        """The versions of kubelets and static pods, by node and component."""
        found = {
            item["metadata"]["name"]: item["status"]["nodeInfo"]["kubeletVersion"]
            for item in self.api.items("/api/v1/nodes")
        }
        for pod in self.api.items("/api/v1/namespaces/kube-system/pods?labelSelector=tier%3Dcontrol-plane"):
            found[pod["metadata"]["name"]] = pod["spec"]["containers"][0]["image"].rpartition(":")[2]
        return found

    def expected_versions(self) -> dict[str, str]:
        """The expected result of `versions` for the inventory's hosts and version."""
        release = release_of(str(self.inventory.variable("kube_version")))
        kubernetes = f"v{release.kubernetes}"
        found = {node_name(host): kubernetes for host in self.inventory.kubernetes_hosts}
        for name in map(node_name, self.inventory.control_planes):
            for component in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
                found[f"{component}-{name}"] = kubernetes
            if not self.inventory.group("etcd"):
                found[f"etcd-{name}"] = release.etcd_image_tag
        return found

    def version_mismatches(self) -> str:
        """The differences between `versions` and `expected_versions`."""
        return ", ".join(sorted(map(" ".join, self.versions().items() ^ self.expected_versions().items())))

    def wait_for_versions(self) -> None:
        """The API lags: a kubelet retries a mirror pod after up to 90 s, and a deleted node's pods stay for 40 s."""
        wait_until(self.version_mismatches, timeout=120, what="the expected nodes and static pods")

    def movable_pods(self, host: Host) -> list[str]:
        """Pods of a worker that a drain has to move: all but those of a DaemonSet."""
        found = self.api.items(f"/api/v1/pods?fieldSelector=spec.nodeName%3D{node_name(host)}")
        kinds = {
            pod["metadata"]["name"]: {owner["kind"] for owner in pod["metadata"].get("ownerReferences", ())}
            for pod in found
        }
        return [name for name, owners in kinds.items() if "DaemonSet" not in owners]

    def node(self, host: Host) -> dict[str, Any]:
        """A host's Node object."""
        found: dict[str, Any] = self.api.get(f"/api/v1/nodes/{node_name(host)}")
        return found
