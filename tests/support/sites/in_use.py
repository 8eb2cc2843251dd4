# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster with tenants, and the two acceptable results of an operation on it."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Iterator

from tests.support.clients.kube_api import KubeApi, read_kubeconfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, kubeconfig_path
from tests.support.sites.patching import BOOT_ID, PatchSite, ServiceClient
from tests.support.tenants.tenants import NODE_PORT, Tenants
from tests.support.waiting import wait_until

#: Shorter than the defaults, so that a stuck run fails early.
TIMEOUTS = {
    "kube_drain_timeout": 90,
    "__quorum_recovery_timeout": 120,
    "kube_reboot_timeout": 120,
    "cluster_dns_timeout": 120,
    "control_plane_gate_timeout": 120,
    "handover_timeout": 120,
    "patch_gate_timeout": 120,
    "rotate_timeout": 120,
    "upgrade_gate_timeout": 120,
}


class UsedSite(PatchSite):
    @property
    def tenants(self) -> Tenants:
        return Tenants(self.api)

    def set_variables(self, **variables: object) -> None:
        path = self.inventory.path.parent / "group_vars/all/used.json"  # sorts after lab.yml, which it overrides
        path.touch()
        path.write_text(json.dumps(json.loads(path.read_text() or "{}") | variables))

    def rotate(self, *arguments: str) -> None:
        """Run rotate.yml, which must succeed, and use the kubeconfig that it leaves."""
        assert self.run("rotate.yml", *arguments)[1] == ""
        self.config = read_kubeconfig(kubeconfig_path(self.inventory))
        self.api = KubeApi(self.config)

    def printed(self, *words: str) -> bool:
        """Whether a line of the last run has all these words. The raw results in SSH's debug output do not count."""
        lines = (line for line in self.last_log().splitlines() if not line.startswith("<"))
        return any(all(word in line for word in words) for line in lines)

    def restart_kubelet(self, host: Host, before: str, after: str = "true") -> None:
        """Restart a kubelet between two commands, and wait for its heartbeat."""
        started = "curl -fsS --retry 30 --retry-delay 1 --retry-connrefused http://127.0.0.1:10248/healthz"
        remote.output(host, f"set -e; trap '{after}' EXIT; {before}; systemctl restart kubelet; {started}")
        lease = f"/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{host.name}"
        old = self.api.get(lease)
        wait_until(lambda: "not renewed" if self.api.get(lease) == old else "", timeout=40, what=f"{host.name}'s Lease")

    @contextlib.contextmanager
    def serving(self, operation: str, figure: Figure) -> Iterator[None]:
        """At most 1 request in 1,000 to the application may fail, and all tenants must work afterwards."""
        with ServiceClient(self, NODE_PORT) as client:
            begin = time.monotonic()
            try:
                yield
            finally:
                seconds, report = time.monotonic() - begin, client.report(begin)
                figure(f"{operation}, {seconds:.0f} s: {report}")
        assert report.sent
        assert report.failed * 1000 <= report.sent, str(report)
        assert self.cordoned() == set()
        self.tenants.wait_working()

    @contextlib.contextmanager
    def unharmed(self) -> Iterator[None]:
        """No application pod may be replaced, no API server restarted, and no node rebooted or left cordoned."""

        def state() -> tuple[object, ...]:
            hosts = self.on_all(f"{BOOT_ID}; crictl ps --quiet --name kube-apiserver")
            return self.tenants.ready("web", "db", "report"), self.cordoned(), hosts

        before = state()
        yield
        after = state()
        assert after == before, f"{before} became {after}"
