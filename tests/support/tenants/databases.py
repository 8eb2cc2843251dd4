# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Two real PostgreSQL databases under CloudNativePG, on local volumes, with clients that read back what they wrote.

`replicated` has an instance on each node, and `single` has one on the last node. Both use the operator's defaults, so
replication is asynchronous.
"""

from __future__ import annotations

import base64
import contextlib
import functools
import itertools
import os
import re
import subprocess
import threading
import time
from pathlib import Path

import yaml

from lab import database, system
from tests.support.clients.kube_api import ApiError, KubeApi, node_ready, read_kubeconfig
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path, node_ip
from tests.support.tenants.tenants import path_of
from tests.support.waiting import wait_until

NAMESPACE = "databases"
REPLICATED, SINGLE = "replicated", "single"
SINGLE_BUDGET = f"{NAMESPACE}/{SINGLE}-primary"
PORTS = {REPLICATED: 30432, SINGLE: 30433}
PODS = f"/api/v1/namespaces/{NAMESPACE}/pods"
CLUSTERS = f"/apis/postgresql.cnpg.io/v1/namespaces/{NAMESPACE}/clusters"
INSERT_SECONDS = 0.5
#: A longer interval between two acknowledged inserts counts as an outage.
GAP_SECONDS = 3.0
_CRASH_RECOVERY = re.compile(r"database system was (interrupted|not properly shut down)[^\"]*")


@functools.cache
def _client(path, _modified):
    return KubeApi(read_kubeconfig(path))


class Databases:
    def __init__(self, inventory):
        self.inventory = inventory
        self._nodes = {host.name: host for host in inventory.kubernetes_hosts}
        self.homes = {REPLICATED: list(self._nodes), SINGLE: list(self._nodes)[-1:]}
        self._passwords, self._psql = {}, "psql"

    @property
    def api(self):
        """A rotation replaces the kubeconfig."""
        path = kubeconfig_path(self.inventory)
        return _client(path, path.stat().st_mtime_ns)

    def install(self):
        """Create what is missing, and wait until both databases accept inserts."""
        system.ensure({"psql": "postgresql-client"})
        # Debian's wrapper would take more CPU time than the query.
        self._psql = str(max(Path("/usr/lib/postgresql").glob("*/bin/psql"), default="psql"))
        if not any(one["metadata"]["name"] == NAMESPACE for one in self.api.items("/api/v1/namespaces")):
            self._install_operator()
        self._apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        for name in self.homes:
            wait_until(lambda name=name: self._create(name), timeout=180, what="the operator's webhook", interval=2)
        self.wait_healthy()
        for name in self.homes:
            secret = self.api.get(f"/api/v1/namespaces/{NAMESPACE}/secrets/{name}-app")
            self._passwords[name] = base64.b64decode(secret["data"]["password"]).decode()
            self.query(name, "create table if not exists inserts (id bigint primary key)")

    def wait_healthy(self):
        def missing():
            ready = {name: len(self.ready(name)) for name in self.homes}
            return "" if ready == {name: len(nodes) for name, nodes in self.homes.items()} else str(ready)

        wait_until(missing, timeout=600, what="all database instances", interval=2)

    def ready(self, name, retry_for=30):
        pods = self.api.items(
            f"{PODS}?labelSelector=cnpg.io/podRole%3Dinstance,cnpg.io/cluster%3D{name}", retry_for=retry_for
        )
        return [pod for pod in pods if node_ready(pod) and "deletionTimestamp" not in pod["metadata"]]

    def psql(self, name, node, statement):
        environment = {
            **os.environ,
            "PGPASSWORD": self._passwords[name],
            "PGCONNECT_TIMEOUT": "2",
            "PGSSLMODE": "disable",
        }
        argv = [
            self._psql,
            "-XAtw",
            "-h",
            node_ip(self._nodes[node]),
            "-p",
            str(PORTS[name]),
            "-U",
            "app",
            "-c",
            statement,
        ]
        try:
            return subprocess.run(argv, env=environment, capture_output=True, text=True, timeout=5, check=False)
        except subprocess.TimeoutExpired:
            return subprocess.CompletedProcess(argv, 1, "", "timed out")

    def query(self, name, statement):
        results = []

        def error():
            results.append(self.psql(name, self.homes[name][0], statement))
            return results[-1].stderr if results[-1].returncode else ""

        wait_until(error, timeout=120, what=f"a response of {name}", interval=1)
        return results[-1].stdout

    def _install_operator(self):
        documents = list(filter(None, yaml.safe_load_all(database.publish())))
        for deployment in (one for one in documents if one["kind"] == "Deployment"):
            del deployment["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]
        for document in documents:
            self._apply(document)

    def _create(self, name):
        for node in self.homes[name]:
            remote.output(self._nodes[node], f"install -d -o 26 -g 26 /srv/{name}")
            term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
            spec = {
                "storageClassName": name,
                "capacity": {"storage": "1Gi"},
                "accessModes": ["ReadWriteOnce"],
                "local": {"path": f"/srv/{name}"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
            }
            self._apply(
                {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": f"{name}-{node}"}, "spec": spec}
            )
        metadata = {"name": name, "namespace": NAMESPACE}
        service = {
            "type": "NodePort",
            "selector": {"cnpg.io/cluster": name, "cnpg.io/instanceRole": "primary"},
            "ports": [{"port": 5432, "nodePort": PORTS[name]}],
        }
        cluster = {
            "instances": len(self.homes[name]),
            "imageName": database.POSTGRESQL_IMAGE,
            "storage": {"size": "1Gi", "storageClass": name},
        }
        self._apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": service})
        try:
            self._apply(
                {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": metadata, "spec": cluster}
            )
        except ApiError as error:
            return str(error)
        return ""

    def _apply(self, item):
        self.api.apply(path_of(item), item)


class Observation:
    """During the `with` block, inserts two rows a second into each database, and watches their instances."""

    def __init__(self, databases):
        self._databases, self._stop = databases, threading.Event()
        self._in_service = list(databases.homes[REPLICATED])
        self._started = {self._start_of(pod) for name in PORTS for pod in databases.ready(name)}
        self.acknowledged = {name: {} for name in PORTS}  # the time of each insert
        self.restarts, self.crash_recoveries, self.switchovers = [], [], 0
        self.below_two = []  # outside switchovers

    def __enter__(self):
        self._begin = time.monotonic()
        self._threads = [threading.Thread(target=self._insert, args=[name], daemon=True) for name in PORTS]
        self._threads.append(threading.Thread(target=self._watch, daemon=True))
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, kind, *_error):
        try:
            if kind is None:
                self._databases.wait_healthy()
                for name in PORTS:
                    self._databases.query(name, "select 1")
                self._read_logs([pod for name in PORTS for pod in self._databases.ready(name)])
        finally:
            self._end = time.monotonic()
            self._stop.set()
            for thread in self._threads:
                thread.join()

    def lost(self, name):
        return self.acknowledged[name].keys() - map(int, self._databases.query(name, "select id from inserts").split())

    def outages(self, name):
        times = [self._begin, *self.acknowledged[name].values(), self._end]
        return [round(after - before) for before, after in itertools.pairwise(times) if after - before > GAP_SECONDS]

    def __str__(self):
        parts = [f"{name}: {len(self.acknowledged[name])} inserts, outages {self.outages(name)} s" for name in PORTS]
        return f"{'; '.join(parts)}; {self.switchovers} switchovers, {len(self.restarts)} instance starts"

    def _insert(self, name):
        for turn in itertools.count():
            if self._stop.wait(INSERT_SECONDS):
                return
            row, nodes = time.time_ns(), self._in_service
            if (
                self._databases.psql(name, nodes[turn % len(nodes)], f"insert into inserts values ({row})").returncode
                == 0
            ):
                self.acknowledged[name][row] = time.monotonic()

    def _watch(self):
        primary = ""
        while not self._stop.wait(1):
            with contextlib.suppress(ApiError, OSError):
                api = self._databases.api
                nodes = api.items("/api/v1/nodes", retry_for=0)
                in_service = [one for one in nodes if node_ready(one) and not one["spec"].get("unschedulable")]
                self._in_service = [one["metadata"]["name"] for one in in_service] or self._in_service
                ready, status = (
                    self._databases.ready(REPLICATED, 0),
                    api.get(f"{CLUSTERS}/{REPLICATED}", retry_for=0)["status"],
                )
                self.switchovers += primary not in ("", status["currentPrimary"])
                primary = status["currentPrimary"]
                if len(ready) < 2 and status["targetPrimary"] == primary:
                    self.below_two.append(f"{time.strftime('%T')} {len(ready)} ready, {status['phase']}")
                self._read_logs(ready + self._databases.ready(SINGLE, 0))

    def _read_logs(self, pods):
        """The log of a container's start is read once, because it disappears with the pod."""
        for pod in (one for one in pods if self._start_of(one) not in self._started):
            name = pod["metadata"]["name"]
            log = self._databases.api.get(f"{PODS}/{name}/log?container=postgres")
            assert "database system" in log, log
            self._started.add(self._start_of(pod))
            self.restarts.append(name)
            self.crash_recoveries += [f"{name}: {found[0]}" for found in _CRASH_RECOVERY.finditer(log)]

    @staticmethod
    def _start_of(pod):
        return pod["status"]["containerStatuses"][0]["containerID"]
