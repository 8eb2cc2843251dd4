# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A kubespray cluster before and after its adoption.

All state is in the lab cluster's directory, so tests can be rerun one by one. If it has kubespray/inventory.ini,
nothing is built: that is how the tests run on a cluster of the real kubespray.
"""

from __future__ import annotations

import base64
import contextlib
import json
import time
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from types import MappingProxyType

import yaml

from lab.cache import write_file
from tests.support.clients import etcd, failover
from tests.support.clients.kube_api import API_PORT, is_ready, read_kubeconfig
from tests.support.clients.pods import SERVICE_NAME, NetworkPods
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, part, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.kubespray import build, settings
from tests.support.kubespray import inventory as kubespray_inventory
from tests.support.runs.playbook import PlaybookRun
from tests.support.sites.adopted import AdoptedSite
from tests.support.sites.restoring import passphrase
from tests.support.waiting import wait_until

NEW_WORKER = "w2"
_SECRETS, _OLD_SECRET = "/api/v1/namespaces/default/secrets", "before-adoption"
_SECRET_DATA = {"password": "c2VjcmV0"}


class KubespraySite(AdoptedSite):
    """It uses kubespray's inventory until `use_new_inventory` is called."""

    def __init__(self, lab: Lab, whole: Inventory, folder: Path) -> None:
        super().__init__(lab, whole, folder)
        self.name = "kubespray"
        self.old_directory = whole.path.parent / "kubespray"
        self.new_directory = whole.path.parent / "adopted"
        self._baseline = whole.path.parent / "baseline.json"

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """Build the cluster unless it exists, connect to all API servers, and record the original settings once."""
        if not (path := self.old_directory / "inventory.ini").exists():
            hosts, begin = part(self._whole, self._whole.hosts.keys() - {NEW_WORKER}), time.monotonic()
            build.build(hosts)
            kubespray_inventory.write(hosts, path)
            print(f"figure: kubespray's layout built in {time.monotonic() - begin:.0f} s")
        self.use_old_inventory()
        path = self._baseline.with_name("admin.conf")
        write_file(path, remote.output(self.host("cp1"), "cat /etc/kubernetes/admin.conf"), 0o600)
        config = read_kubeconfig(path)
        backends = [(host.address, API_PORT) for host in self.inventory.control_planes]
        with passphrase(), failover.balancer(backends, lambda backend: is_ready(config, backend[0])) as port:
            self.config = replace(config, server=f"https://127.0.0.1:{port}")
            if not self._baseline.exists():
                self._write_secret(_OLD_SECRET)
                write_file(self._baseline, json.dumps({name: read(self) for name, read in settings.READERS.items()}))
            yield

    def start(self, playbook: str, *arguments: str, more: Mapping[str, str] = MappingProxyType({})) -> PlaybookRun:
        """Add the site's etcd archive to runs with kubespray's inventory, which does not name it."""
        if self.inventory.path.parent == self.old_directory:
            arguments += (f"--extra-vars={json.dumps(self.lab_variables('kube_etcd_archive_', 'kube_etcd_version'))}",)
        return super().start(playbook, *arguments, more=more)

    def use_old_inventory(self) -> None:
        self.inventory = read_inventory(self.old_directory / "inventory.ini")

    def add_worker(self) -> None:
        """Add the spare host to the new inventory, with nothing but its connection variables."""
        path = self.new_directory / "hosts.yml"
        groups = yaml.safe_load(path.read_bytes())
        workers = groups.get("kube_node") or groups["all"]["children"]["kube_node"]
        workers["hosts"][NEW_WORKER] = {
            "ansible_host": self.host(NEW_WORKER).address,
            **self.lab_variables("ansible_"),
        }
        write_file(path, yaml.safe_dump(groups, sort_keys=False))
        self.use_new_inventory()

    def lost(self, reader: str) -> dict[str, tuple[str, str | None]]:
        """The original settings that differ now, with their old and new values."""
        before, now = json.loads(self._baseline.read_bytes())[reader], settings.READERS[reader](self)
        assert before
        return {key: (value, now.get(key)) for key, value in before.items() if now.get(key) != value}

    def _write_secret(self, name: str) -> None:
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": _SECRET_DATA}
        self.api.apply(f"{_SECRETS}/{name}", secret)

    def assert_secrets_are_encrypted(self) -> None:
        """A Secret from before the adoption and a new one are readable through the API, but not in etcd."""
        new = f"new-{time.time_ns()}"
        self._write_secret(new)
        for name in (_OLD_SECRET, new):
            assert self.api.get(f"{_SECRETS}/{name}")["data"] == _SECRET_DATA
            query = {"key": base64.b64encode(f"/registry/secrets/default/{name}".encode()).decode()}
            script = etcd.script(f"print(ask('kv/range', {query})['kvs'][0]['value'])")
            assert base64.b64decode(remote.output(self.inventory.etcd_hosts[0], script)).startswith(b"k8s:enc:")

    def assert_api_on_localhost(self, worker: str) -> None:
        """haproxy serves nginx-proxy's former port, which kubespray's Calico and Cilium depend on."""
        script = "curl -fsS --cacert /etc/kubernetes/pki/ca.crt https://localhost:6443/livez && ss -lntp sport 6443"
        assert "haproxy" in remote.output(self.host(worker), script)

    def assert_pod_traffic(self) -> None:
        """A new pod on each node reaches all others, and a Service by its DNS name."""
        with NetworkPods(self.api, len(self.inventory.kubernetes_hosts)) as pods:
            targets = [*((pod.address, pods.port) for pod in pods.pods), (SERVICE_NAME, pods.service_port)]

            def failure() -> str:
                return next(filter(None, (pods.dial(pod, *target) for pod in pods.pods for target in targets)), "")

            wait_until(failure, timeout=60, what="pod traffic and DNS", interval=2)
