# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster under test: run playbooks, write objects, wipe hosts, and wait until it is healthy."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property, partial
from pathlib import Path
from types import MappingProxyType

from tests.support.clients.etcd import disagreement
from tests.support.clients.kube_api import KubeApi, KubeConfig, nodes_missing, read_kubeconfig
from tests.support.clients.writer import Writer
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, kubeconfig_path, node_name
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import Outcome, PlaybookRun
from tests.support.waiting import wait_until

MINUTE = 60.0
RUN_MINUTES = 12  # default timeout of a playbook
HEALTH_TIMEOUT = 300.0  # seconds for the cluster to become healthy after a playbook or a host's restart
WRITING = 180.0  # seconds for some writes; the API may be busy with what has just changed

# Removes what a reinstalled machine would not have.
LOSE_ETCD = """
systemctl stop etcd
systemctl disable --now --quiet quorum-etcd-snapshot.timer
rm -rf /var/lib/etcd/* /etc/etcd /usr/local/bin/etcd* /etc/systemd/system/etcd.service /var/backups/kubernetes
rm -f /usr/local/lib/quorum-etcd-snapshot.pyz /etc/systemd/system/quorum-etcd-snapshot.*
"""
LOSE_CONTROL_PLANE = """
systemctl stop kubelet
crictl pods --quiet | xargs --no-run-if-empty crictl rmp --force >/dev/null 2>&1
awk '$2 ~ "^/var/lib/kubelet/" {print $2}' /proc/mounts | sort -r | xargs --no-run-if-empty umount --lazy
for link in flannel.1 cni0; do ip link delete "$link" 2>/dev/null || true; done
rm -rf /etc/kubernetes /etc/etcd /var/lib/etcd/* /var/lib/kubelet/* /etc/cni/net.d/* /var/backups/kubernetes
"""


class Site:
    """`name` is the prefix of the log files in `folder`."""

    def __init__(self, name: str, inventory: Inventory, folder: Path) -> None:
        self.name, self.inventory, self.folder = name, inventory, folder
        self.logs: list[Path] = []

    @cached_property
    def config(self) -> KubeConfig:
        """The administrator's kubeconfig, which cluster.yml fetched; needed only once the cluster is built."""
        return read_kubeconfig(kubeconfig_path(self.inventory))

    @cached_property
    def api(self) -> KubeApi:
        """An API client with the administrator's credentials."""
        return KubeApi(self.config)

    def start(self, playbook: str, *arguments: str, more: Mapping[str, str] = MappingProxyType({})) -> PlaybookRun:
        """Start one of the collection's playbooks, or one at a path. `more` is added to its environment."""
        log = self.folder / f"{self.name}-{len(self.logs):02d}-{Path(playbook).name}.log"
        self.logs.append(log)
        return PlaybookRun(self.inventory.path, playbook, log, *arguments, more=more)

    def run(self, playbook: str, *arguments: str, minutes: float = RUN_MINUTES) -> tuple[Outcome, str]:
        """Run a playbook, and return its outcome and any errors."""
        with self.start(playbook, *arguments) as run:
            outcome = run.wait(minutes * MINUTE)
            return outcome, "" if outcome.rc == 0 else run.tail()

    def succeed(self, playbook: str, *arguments: str, minutes: float = RUN_MINUTES) -> Outcome:
        """Run a playbook, which must succeed, and wait for a healthy cluster."""
        outcome, errors = self.run(playbook, *arguments, minutes=minutes)
        assert errors == ""
        assert "DEPRECATION" not in self.last_log()
        self.wait_healthy()
        return outcome

    def last_log(self) -> str:
        """The output of the last run."""
        return self.logs[-1].read_text(encoding="utf-8", errors="replace")

    def log_texts(self) -> dict[str, str]:
        """The output of each run, by log name."""
        return {log.name: log.read_text(encoding="utf-8", errors="replace") for log in self.logs}

    def wait_healthy(self) -> float:
        """Wait until all nodes are Ready and all etcd members agree, and return the elapsed seconds."""
        return wait_until(self._missing, timeout=HEALTH_TIMEOUT, what="a healthy cluster", interval=2)

    def reboot(self, lab: Lab) -> None:
        """Restart all hosts at once, and wait for a healthy cluster."""
        for host in self.inventory.hosts.values():
            remote.forget(host)
        with ThreadPoolExecutor() as pool:
            list(pool.map(partial(lab.node, "restart"), self.inventory.hosts))
        self.wait_healthy()

    def _missing(self) -> str:
        wanted = [node_name(host) for host in self.inventory.kubernetes_hosts]
        return nodes_missing(self.api.items("/api/v1/nodes"), wanted) or disagreement(self.inventory)

    def make_namespace(self, name: str) -> str:
        """Ensure that a namespace for writes exists, and return its name. Each writer needs its own."""
        document = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        self.api.apply(f"/api/v1/namespaces/{name}", document)
        return name

    def writer(self, namespace: str) -> Writer:
        """A writer in a namespace of its own."""
        return Writer(self.config, self.make_namespace(namespace))

    def written(self, namespace: str) -> set[str]:
        """The objects that a Writer created in a namespace."""
        found = {str(item["metadata"]["name"]) for item in self.api.items(f"/api/v1/namespaces/{namespace}/configmaps")}
        return {name for name in found if name.startswith("write-")}


def wait_acknowledged(writer: Writer, count: int) -> None:
    """Wait until the API has acknowledged so many more writes."""
    wanted = len(writer.acknowledged) + count

    def missing() -> str:
        now = len(writer.acknowledged)
        return "" if now >= wanted else f"{now} of {wanted} writes"

    wait_until(missing, timeout=WRITING, what=f"{count} more writes")


def lose(inventory: Inventory, hosts: list[Host]) -> None:
    """Wipe these etcd hosts, as if they were reinstalled."""
    external = bool(inventory.group("etcd"))
    remote.on_all(hosts, LOSE_ETCD if external else LOSE_CONTROL_PLANE, timeout=6 * MINUTE)


def lose_control_planes(inventory: Inventory) -> None:
    """Wipe all control planes, as if they were reinstalled. External etcd keeps running."""
    remote.on_all(inventory.control_planes, LOSE_CONTROL_PLANE, timeout=6 * MINUTE)
