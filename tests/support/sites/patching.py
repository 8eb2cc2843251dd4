# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster with pending updates and hooks, and a client of a Service that works while nodes reboot."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import json
import re
from pathlib import Path
from urllib.parse import urljoin

from lab import updates
from lab.repository import KEY_FILE
from tests.support.clients.kube_api import ApiError
from tests.support.clients.probe import ApiProbe, Request
from tests.support.hosts import remote
from tests.support.hosts.inventory import node_ip, node_name
from tests.support.sites.life import Life

HOOK = Path(__file__).parent / "hooks" / "record.yml"
HOOKS = {"before_drain": str(HOOK), "after_drain": [str(HOOK)], "before_uncordon": str(HOOK), "after_join": str(HOOK)}
AROUND_A_DRAIN = ["before_drain schedulable", "after_drain cordoned", "before_uncordon cordoned"]
BOOT_ID = "cat /proc/sys/kernel/random/boot_id"
# The security archive usually has newer versions of these packages than the last point release.
_OUTDATE = """
set -e
. /etc/os-release
curl -fsS {url}{key} >/etc/apt/keyrings/lab.asc
echo 'deb [signed-by=/etc/apt/keyrings/lab.asc] {url} /' >/etc/apt/sources.list.d/lab.list
apt-get -q update
packages=$(for name in openssl haproxy; do ! command -v $name >/dev/null || echo $name/$VERSION_CODENAME; done)
DEBIAN_FRONTEND=noninteractive apt-get -qy --allow-downgrades install {package} $packages
echo edited >{configuration}
"""


class PatchSite(Life):
    def configure(self, containerd: str) -> None:
        """Put the hooks and a containerd version into the inventory."""
        values = {"kube_hooks": HOOKS, "kube_containerd_version": f"{containerd.rpartition('.')[0]}.*"}
        (self.inventory.path.parent / "group_vars/all/patch.yml").write_text(json.dumps(values), encoding="utf-8")

    def outdate(self) -> None:
        """Install old packages on all hosts, and edit a configuration file that an update changes too."""
        updates.publish()
        url = urljoin(self.inventory.variable("kube_package_key_url"), f"/{updates.PATH}/")
        package = f"{updates.NAME}={updates.OLD}"
        script = _OUTDATE.format(url=url, key=KEY_FILE, package=package, configuration=updates.CONFIGURATION)
        for host in self.inventory.hosts.values():  # one at a time, because haproxy restarts
            remote.output(host, script)

    def on_all(self, script: str) -> dict[str, str]:
        return {host: text.strip() for host, text in remote.on_all(list(self.inventory.hosts.values()), script).items()}

    def rebooted_since(self, boots: dict[str, str]) -> set[str]:
        return {host for host, boot in self.on_all(BOOT_ID).items() if boot != boots[host]}

    def cordoned(self) -> set[str]:
        return {
            node["metadata"]["name"] for node in self.api.items("/api/v1/nodes") if node["spec"].get("unschedulable")
        }

    def kubectl(self, arguments: str) -> None:
        remote.output(self.inventory.control_planes[0], f"kubectl --kubeconfig=/etc/kubernetes/admin.conf {arguments}")

    def hook_calls(self, operation: str) -> dict[str, list[str]]:
        """The hooks of the last run, by node."""
        calls: dict[str, list[str]] = {}
        for node, call in re.findall(rf'"msg": "HOOK {operation} (\S+) ([^"]+)"', self.last_log()):
            calls.setdefault(node, []).append(call)
        return calls

    def plan(self) -> dict[str, list[str]]:
        """The plan that the last patch.yml showed, by host and in order."""
        shown = self.last_log().partition("Plan | Show the plan]")[2].partition("\nTASK ")[0]
        lines: dict[str, list[str]] = {}
        for host, line in re.findall(r'^ +"(\w+)  +(.*)",?$', shown, re.MULTILINE):
            lines.setdefault(host, []).append(line)
        return lines

    def fail(self, code: str, playbook: str, *arguments: str) -> None:
        outcome, errors = self.run(playbook, *arguments, minutes=20)
        assert outcome.rc != 0
        assert f"{code} " in errors, errors

    def warnings(self) -> dict[str, set[str]]:
        """Run check.yml, and return the hosts of each condition that does not hold."""
        report = self.folder / "patch-check.json"
        report.unlink(missing_ok=True)
        self.run("check.yml", f"--extra-vars=kube_check_json={report}")
        return {one["condition"]: set(one["hosts"]) for one in json.loads(report.read_bytes())["troubles"]}


class ServiceClient(ApiProbe):
    """Requests a NodePort on the schedulable nodes in turn, so it fails if a node is uncordoned before it works."""

    def __init__(self, site: PatchSite, port: int) -> None:
        self._site, self._turn, self._cordoned = site, itertools.count(), site.cordoned()
        self._nodes = {node_name(host): (node_ip(host), port) for host in site.inventory.kubernetes_hosts}
        super().__init__(("", port), None, itertools.repeat(Request("/hostname")))

    async def _send(self) -> None:
        await asyncio.gather(super()._send(), asyncio.to_thread(self._follow_cordons))

    def _follow_cordons(self) -> None:
        while not self._stop.wait(1):
            with contextlib.suppress(ApiError):
                self._cordoned = self._site.cordoned()

    async def _status(self) -> str:
        endpoints = [endpoint for node, endpoint in self._nodes.items() if node not in self._cordoned]
        self._endpoint = endpoints[next(self._turn) % len(endpoints)]
        return await super()._status()
