# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs the playbooks of a checkout, and measures them."""

import contextlib
import json
import os
import re
import signal
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path

from bench.large import objects, processes
from bench.large.cluster import HOST, LAB, Cluster
from bench.large.figures import Figure
from bench.large.objects import Json
from lab import reboots
from lab.sources import DEFAULT_KUBERNETES
from tests.support.hosts.inventory import tool
from tests.support.hosts.remote import RemoteError
from tests.support.runs.playbook import descendants, parse_recap
from tests.support.sites.restoring import passphrase
from tools.collection_link import link_in

SAMPLE_SECONDS = 0.1
NAMESPACE_OBJECTS = 100
CHANGING = ("restore", "encryption", "rotation")


@dataclass
class Step:
    """One measurement on a cluster with `size` simulated Nodes. It ends after `limit` seconds."""

    cluster: Cluster
    size: int
    checkout: Path
    limit: float
    log: Path
    figure: Figure = field(default_factory=Figure)

    def measure(self, name: str) -> Figure:
        """Run the step of this name, and look for alarms and lost data."""
        cluster, counts = self.cluster, self.figure.counts
        if name in CHANGING:
            cluster.save_checkpoint()
        if name == "rotation":  # rotate.yml refuses to run while a Node is not in the inventory
            cluster.population.remove_nodes()
        cluster.settle()
        try:
            getattr(self, f"_{name.replace('-', '_')}")()
            counts["alarms"] = len(cluster.alarms())
            if name in CHANGING:
                counts["lost Secrets"] = self.size * objects.SECRETS_PER_NODE - cluster.population.intact_secrets()
        except (OSError, RemoteError) as error:
            self.figure.error = self.figure.error or " ".join(str(error).split())
        return self.figure

    def _cluster(self) -> None:
        self._play("cluster")
        if not self.figure.error and self._changes():  # the first run of another checkout
            self.figure.seconds = 0
            self._play("cluster")
        self.figure.counts["changes"] = self._changes()

    def _changes(self) -> int:
        return parse_recap(self.log.read_text(errors="replace")).get(HOST, {}).get("changed", 0)

    def _check(self) -> None:
        report = self.log.with_suffix(".json")
        self._play("check", kube_check_json=str(report))
        self.figure.counts["probe timeouts or failures"] = failed_probes(json.loads(report.read_text()))

    def _upgrade_plan(self) -> None:
        hosts = {name: name for name in (HOST, *map(objects.node_name, range(self.size)))}
        self._play("upgrade", "--tags=plan", kube_version=DEFAULT_KUBERNETES, __upgrade_nodes=hosts)

    def _patch_plan(self) -> None:
        with reboots.enabled(LAB.name, [HOST]):  # with the controller's boot ID, no reboot would be planned
            self._play("patch", "--check", kube_reboot="always")

    def _backup(self) -> None:
        self._play_with_writes("backup")

    def _namespace(self) -> None:
        """Restore 100 deleted objects. The backup is taken first, and is not timed."""
        api, folder = self.cluster.api, f"/api/v1/namespaces/{self.cluster.make_namespace('shop')}/secrets"
        for number in range(NAMESPACE_OBJECTS):
            api.apply(f"{folder}/s{number}", {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": f"s{number}"}})
        self._play("backup")
        api.delete(folder)
        self.figure.seconds, self.figure.kib, self.figure.anonymous_kib = 0, {}, 0
        self._play_with_writes("restore", kube_restore_backup=self._newest_backup(), kube_restore_namespaces="shop")
        self.figure.counts["missing objects"] = NAMESPACE_OBJECTS - len(api.items(folder))
        api.delete(folder)

    def _newest_backup(self) -> str:
        return str(max((self.cluster.inventory.path.parent / "backups").iterdir(), key=os.path.getmtime))

    def _restore(self) -> None:
        """Restore what the backup step has just saved."""
        self._play("restore", kube_restore_backup=self._newest_backup(), kube_confirm_restore="kubernetes")

    def _encryption(self) -> None:
        self._play_with_writes("cluster", kube_encrypt_secrets=True)

    def _rotation(self) -> None:
        encrypted = self.cluster.is_encrypted()
        keys = "service-account-key,encryption-key" if encrypted else "service-account-key"
        self.figure.note = f"keys: {keys}"
        self._play_with_writes("rotate", kube_encrypt_secrets=encrypted, kube_rotate=keys)
        if not self.figure.error:
            self._play_with_writes("rotate", kube_encrypt_secrets=encrypted, kube_confirm_rotate="kubernetes")

    def _play_with_writes(self, playbook: str, **variables: object) -> None:
        with self.cluster.writer("writes") as writer:
            self._play(playbook, **variables)
        self.figure.counts["lost writes"] = self.figure.counts.get("lost writes", 0) + len(writer.lost())
        if not writer.acknowledged:
            self.figure.error = self.figure.error or "no write was acknowledged"

    def _play(self, playbook: str, *options: str, **variables: object) -> None:
        figure, started = self.figure, time.monotonic()
        argv = [tool("ansible-playbook"), "-i", str(self.cluster.inventory.path), *options, "-e", json.dumps(variables)]
        argv.append(str(self.checkout / "playbooks" / f"{playbook}.yml"))
        with passphrase(), self.log.open("a") as log:
            run = subprocess.Popen(argv, env=self._environment(), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            while run.poll() is None and figure.seconds + time.monotonic() - started < self.limit:
                self._sample()
                time.sleep(SAMPLE_SECONDS)
        finally:
            figure.seconds += time.monotonic() - started
            if run.poll() is None:
                figure.error = f"stopped after {self.limit:g} s"
                # A module would outlive its connection.
                for pid in [*descendants(run.pid), *processes.of_collection(self.cluster.init)]:
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, signal.SIGKILL)
        if run.wait() and not figure.error:
            codes = re.findall(r"\bE\d{4}\b", self.log.read_text(errors="replace"))
            figure.error = " ".join([f"exit status {run.returncode}", *codes[-1:]])

    def _sample(self) -> None:
        figure, pids = self.figure, processes.of_collection(self.cluster.init)
        figure.kib = max(figure.kib, dict(processes.resident_kib(pids)), key=lambda sizes: sum(sizes.values()))
        figure.anonymous_kib = max(figure.anonymous_kib, processes.resident_kib(pids, "RssAnon").total())

    def _environment(self) -> dict[str, str]:
        return {
            **os.environ,
            "ANSIBLE_CONFIG": str(self.checkout / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(link_in(self.log.parent, self.checkout)),
            "ANSIBLE_STDOUT_CALLBACK": "default",
            "PYTHONUNBUFFERED": "1",
        }


def failed_probes(report: Json) -> int:
    """Count the problems in check.yml's report that are about a probe without a result."""
    problems = (one for cause in report["troubles"] for one in (cause, *cause["effects"]))
    return sum(one["condition"] in ("HostsAnswer", "ProbesSucceed") for one in problems)
