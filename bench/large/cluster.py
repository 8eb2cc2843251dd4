# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The benchmark's cluster: it grows, and returns to a checkpoint after the steps that change it."""

import json
import time
from functools import cached_property
from pathlib import Path

from bench.large import objects, processes
from bench.large.objects import Json
from bench.large.population import NODES, PODS, SECRETS, Population
from lab.nodes import container_name
from lab.podman import podman
from lab.progress import say, step
from lab.sources import KUBERNETES_BEFORE
from tests.support.clients import etcd
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

LAB, HOST = Lab("single", "bench-large"), "cp1"
QUOTA_PER_NODE = 768 * 1024  # bytes; 375 MiB for 500 nodes
FILL = 0.7
IDLE_CORES, IDLE_SECONDS = 0.5, 60

_MANIFEST, _PARKED = "/etc/kubernetes/manifests/kube-controller-manager.yaml", "/root/kube-controller-manager.yaml"
_CHECKPOINT = "/var/lib/bench-checkpoint"
# The files of a suspended etcd are consistent, as after a crash.
_SAVE = f"""
set -e
rm -rf {_CHECKPOINT}.new
mkdir -m 700 {_CHECKPOINT}.new
etcd=$(pidof etcd)
trap 'kill -CONT $etcd' EXIT
kill -STOP $etcd
cp -a /etc/kubernetes /var/lib/etcd/member {_CHECKPOINT}.new
mv -T {_CHECKPOINT}.new {_CHECKPOINT}
"""
_ROLL_BACK = f"""
set -e
systemctl stop kubelet
for try in 1 2 3; do crictl --timeout 60s rmp --all --force && break; done
[ -z "$(pidof etcd kube-apiserver)" ]
rm -rf /etc/kubernetes /var/lib/etcd/member* /var/lib/quorum/restore-unfinished /var/backups/kubernetes/*
cp -a {_CHECKPOINT}/kubernetes /etc/
cp -a {_CHECKPOINT}/member /var/lib/etcd/
systemctl start kubelet
rm -rf {_CHECKPOINT}
"""
_SIZE = 'print(ask("maintenance/status", {})["dbSize"])'
_DEFRAGMENT = """
sys.argv[1] = "300"
ask("kv/compaction", {"revision": ask("maintenance/status", {})["header"]["revision"], "physical": True})
ask("maintenance/defragment", {})
"""
# The metric remains after an alarm is disarmed.
_ALARMS = """
import re
metrics = urllib.request.urlopen("https://127.0.0.1:2379/metrics", context=context, timeout=60).read().decode()
active = [one["alarm"] for one in ask("maintenance/alarm", {"action": "GET"}).get("alarms", [])]
print(*{*active, *re.findall('alarm_type="([A-Z]+)"', metrics)})
"""


def settings(full_size: int) -> Json:
    """Return the inventory variables of a cluster that will grow to this many Nodes."""
    flags = {
        "node-monitor-grace-period": f"{objects.HEARTBEAT_SECONDS}s",
        "kube-api-qps": "200",
        "kube-api-burst": "200",
        # Pods must outlive their Nodes during a rotation.
        "controllers": "*,bootstrapsigner,tokencleaner,-pod-garbage-collector-controller",
    }
    return {
        "kube_pod_subnet": objects.POD_SUBNET,
        "kube_etcd_config": {"quota-backend-bytes": full_size * QUOTA_PER_NODE},
        "kube_controller_manager_extra_args": [{"name": name, "value": value} for name, value in flags.items()],
    }


def install(full_size: int, logs: Path) -> None:
    """Build an empty cluster with the previous minor version, so that there is an upgrade to plan."""
    with step("Build the cluster", slow=True):
        LAB.renew()
        LAB.offer(KUBERNETES_BEFORE)
        (LAB.inventory().parent / "group_vars/all/large.yml").write_text(json.dumps(settings(full_size)))
        Cluster(logs).succeed("cluster.yml")


class Cluster(Site):
    """The running cluster. Sizes are numbers of simulated Nodes."""

    def __init__(self, logs: Path) -> None:
        super().__init__("install", read_inventory(LAB.inventory()), logs)
        self.init = int(podman("inspect", "--format={{.State.Pid}}", container_name(LAB.name, HOST)))

    @cached_property
    def population(self) -> Population:
        """The simulated objects."""
        return Population(kubeconfig_path(self.inventory))

    def grow(self, nodes: range) -> None:
        """Add these Nodes with their share of all other objects."""
        with step(f"Grow to {nodes.stop} Nodes and their pods", slow=True):
            # Otherwise the controllers would create pods too, and update three objects for each pod that starts.
            self._shell(f"[ -e {_PARKED} ] || mv {_MANIFEST} {_PARKED}")
            running = "pidof kube-controller-manager || true"
            wait_until(lambda: self._shell(running), timeout=120, what="the controller manager's exit")
            self.add_nodes(nodes.stop)
            self.population.add_workloads(nodes, self.folder / "kwok.log")
            self._shell(etcd.script(_DEFRAGMENT))
            self._shell(f"mv {_PARKED} {_MANIFEST}")
        with step("Create the Secrets", slow=True):
            self.population.add_secrets(nodes, int(nodes.stop * QUOTA_PER_NODE * FILL), self._database_bytes)
        with step("Wait for the controllers", slow=True):
            self.population.wait_for_controllers()

    def add_nodes(self, size: int) -> None:
        """Create the missing Nodes, with the control plane's versions."""
        self.population.add_nodes(size, self.api.get(f"{NODES}/{HOST}")["status"]["nodeInfo"])

    def describe(self) -> str:
        """Return the size that the API and etcd report."""
        paths = {"Nodes": NODES, "pods": PODS, "PDBs": "/apis/policy/v1/poddisruptionbudgets", "Secrets": SECRETS}
        counts = ", ".join(f"{self.population.total(path):,} {name}" for name, path in paths.items())
        used, quota = self._database_bytes(), self.inventory.variable("kube_etcd_config")["quota-backend-bytes"]
        return f"{counts}; database of {used >> 20} MiB, {used / quota:.0%} of the quota"

    def save_checkpoint(self) -> None:
        """Copy etcd's data and the control plane's files, unless there is a checkpoint."""
        if not self._exists(_CHECKPOINT):
            self._shell(_SAVE)

    def roll_back(self) -> None:
        """Return to the checkpoint, if there is one, and remove it."""
        if self._exists(_CHECKPOINT):
            with step("Return to the checkpoint", slow=True):
                since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
                self._shell(_ROLL_BACK)
                wait_until(lambda: self._unready_pods(since), timeout=600, what="the system pods", interval=2)

    def settle(self) -> None:
        """Wait for a limited time until the control plane is idle, so that no step pays for the one before."""
        deadline = time.monotonic() + IDLE_SECONDS
        while (cores := processes.busy_cores(self.init, 2)) > IDLE_CORES:
            if time.monotonic() > deadline:
                say(f"The control plane still uses {cores:.1f} cores")
                return

    def is_encrypted(self) -> bool:
        """Return whether encryption at rest is on."""
        return self._exists("/etc/kubernetes/quorum/encryption.yaml")

    def alarms(self) -> list[str]:
        """Return the alarms that are active, or were raised since etcd started."""
        return self._shell(etcd.script(_ALARMS)).split()

    def _unready_pods(self, since: str) -> str:
        def is_ready(status: Json) -> bool:  # at first, the API has the status at the time of the checkpoint
            return bool(status.get("ready") and status["state"].get("running", {}).get("startedAt", "") >= since)

        pods = self.api.items(f"{PODS}?fieldSelector=spec.nodeName={HOST}")
        statuses = {pod["metadata"]["name"]: pod["status"].get("containerStatuses", [{}]) for pod in pods}
        return ", ".join(name for name, containers in statuses.items() if not all(map(is_ready, containers)))

    def _database_bytes(self) -> int:
        return int(self._shell(etcd.script(_SIZE)))

    def _exists(self, path: str) -> bool:
        return bool(self._shell(f"[ ! -e {path} ] || echo yes"))

    def _shell(self, script: str) -> str:
        return remote.output(self.inventory.control_planes[0], script, timeout=600).strip()
