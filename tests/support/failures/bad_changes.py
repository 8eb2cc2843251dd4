# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply a wrong change to a cluster under load, and measure the damage on the hosts, not in the playbook's output."""

from __future__ import annotations

import contextlib
import itertools
import json
import signal
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ansible.utils.vars import merge_hash

from tests.support.clients.probe import ApiProbe, Report, Request
from tests.support.clients.watch import STEADY
from tests.support.clients.workload import Workload
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import node_ip
from tests.support.hosts.nodes import Lab
from tests.support.runs.resume import Moment
from tests.support.sites.site import Site
from tests.support.waiting import WaitTimeoutError, wait_until

CRI = "io.containerd.cri.v1.runtime"
MAY_FAIL = 1 / 1000
STARTING = 180.0  # seconds for the pods of a restarted node
RECOVERY = 60.0  # seconds after the run in which the cluster has to be as before

_FILES = """/etc/containerd/config.toml /etc/containerd/proxy.env /etc/containerd/certs.d/*/*
/etc/sysctl.d/90-kubernetes* /etc/modules-load.d/90-kubernetes* /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf
/etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env""".replace("\n", " ")
#: Differs once a file was written or something was restarted, even if that was undone.
_TOUCHED = f"""
stat --format '%n %y' {_FILES} 2>/dev/null
systemctl show --property=ExecMainStartTimestampMonotonic containerd kubelet haproxy keepalived
crictl ps --quiet --name 'kube-proxy|kube-flannel|kube-apiserver|etcd' 2>/dev/null | sort
"""
_STATE = f"""
sha256sum {_FILES} 2>/dev/null
sysctl net.ipv4.ip_forward net.ipv4.tcp_keepalive_time 2>/dev/null || cat /proc/sys/net/ipv4/ip_forward
systemctl is-active containerd kubelet haproxy keepalived
crictl version 2>/dev/null
find /var/lib/quorum -name '*checkpoint*' 2>/dev/null
true
"""
_DAEMON_SETS = ("kube-flannel/daemonsets/kube-flannel-ds", "kube-system/daemonsets/kube-proxy")
_CONFIG_MAPS = ("kubeadm-config", "kubelet-config", "kube-proxy")
#: The module that holds the lock of this host. It would otherwise outlive the controller, and finish its work.
_KILL_MODULE = """
for process in /proc/[0-9]*; do
  ls -l "$process/fd" 2>/dev/null | grep -q ' /run/quorum$' && kill -KILL "${process#/proc/}" && echo killed
done; true
"""


@dataclass(frozen=True)
class BadChange:
    """`variables` are merged over the inventory's. With `kill`, a host and a shell condition, one run is killed first.

    `code` is the error that has to stop the run, so that a run which fails for another reason proves nothing.
    Only a change with `control_plane` may touch one.
    """

    name: str
    code: str
    variables: Mapping[str, Any]
    kill: tuple[str, str] | None = None
    control_plane: bool = False


@dataclass(frozen=True)
class Damage:
    """What a wrong change cost. `differences` is empty if the cluster is as before."""

    hosts: tuple[str, ...]
    exit_status: int
    errors: str
    api: Report
    service: Report
    differences: str
    seconds: float

    def __str__(self) -> str:
        return (
            f"hosts affected {len(self.hosts)} ({' '.join(self.hosts) or '-'}), exit status {self.exit_status}, "
            f"API: {self.api}; Service: {self.service}; as before: {'no' if self.differences else 'yes'}, "
            f"{self.seconds:.0f} s"
        )

    def assert_contained(self, code: str) -> None:
        """The run failed with this error, on one host at most, and left nothing behind."""
        assert self.exit_status != 0
        assert code in self.errors
        assert len(self.hosts) <= 1
        assert self.differences == ""

    def assert_clients_unaffected(self) -> None:
        """Clients lost at most 1 in 1,000 requests."""
        assert self.api.failed + self.service.failed <= (self.api.sent + self.service.sent) * MAY_FAIL


# The checks refuse such values in kube_containerd_config. The role merges this private variable into the same file.
UNCHECKED_CONTAINERD_CONFIG = "__container_runtime_snapshotter"
MISSING_RUNTIME = BadChange(
    "containerd-default-runtime-does-not-exist",
    "E2440",
    {UNCHECKED_CONTAINERD_CONFIG: {"plugins": {CRI: {"containerd": {"default_runtime_name": "nvidia"}}}}},
)


def arguments(site: Site, variables: Mapping[str, Any]) -> list[str]:
    """Extra variables, merged over what the lab needs. A role's variable gets past the checks of the inventory."""
    base = {name: site.inventory.variable(name) for name in variables}
    return ["-e", json.dumps(merge_hash({name: value for name, value in base.items() if value}, variables))]


def apply(site: Site, lab: Lab, change: BadChange) -> Damage:
    """Run cluster.yml with the change while clients read from the API and use a Service every 100 ms.

    Clients, haproxy and etcd have CPU priority, and so have the API servers unless the change restarts them. Otherwise
    requests can time out on a busy machine.
    """
    hosts = list(site.inventory.hosts.values())
    service = node_ip(site.inventory.control_planes[-1]), Workload(site.api).serve()
    clients = (
        ApiProbe(site.config.endpoint, site.config.login(), itertools.repeat(Request("/api/v1/namespaces/default"))),
        ApiProbe(service, None, itertools.repeat(Request("/hostname"))),
    )
    wait_until(lambda: _starting(site), timeout=STARTING, what="the DaemonSets' pods", interval=2)
    touched, state = remote.on_all(hosts, _TOUCHED), _state(site)
    with contextlib.ExitStack() as running:
        running.enter_context(prioritize_servers(lab.containers(), is_ready=lambda _: not change.control_plane))
        for client in clients:
            running.enter_context(client)
        for client in clients:
            client.wait_stable(STEADY // 3, timeout=60)
        begin = time.monotonic()
        if change.kill:
            _run_and_kill(site, change, *change.kill)
        outcome, errors = site.run("cluster.yml", *arguments(site, change.variables))
        differences = _settle(site, state)
        end = time.monotonic()
        api_report, service_report = (client.report(begin, end) for client in clients)
    affected = tuple(name for name, now in remote.on_all(hosts, _TOUCHED).items() if now != touched[name])
    return Damage(affected, outcome.rc, errors, api_report, service_report, differences, end - begin)


def _starting(site: Site) -> str:
    """What still starts after an earlier test has restarted a node. It would count as touched by the change."""
    running = remote.on_all(site.inventory.kubernetes_hosts, "crictl ps --quiet --name 'kube-proxy|kube-flannel'")
    nodes = [name for name, containers in running.items() if len(containers.split()) < len(_DAEMON_SETS)]
    statuses = {path: site.api.get(f"/apis/apps/v1/namespaces/{path}")["status"] for path in _DAEMON_SETS}
    return ", ".join([*nodes, *(path for path, one in statuses.items() if one["numberReady"] < len(running))])


def _run_and_kill(site: Site, change: BadChange, name: str, condition: str) -> None:
    host = site.inventory.hosts[name]
    moment = Moment(host, condition)
    with contextlib.closing(moment), site.start("cluster.yml", *arguments(site, change.variables)) as run:
        moment.wait(run)
        killed = remote.output(host, _KILL_MODULE)
        run.end(signal.SIGKILL)
    assert "killed" in killed


def _state(site: Site) -> dict[str, object]:
    state: dict[str, object] = dict(remote.on_all(list(site.inventory.hosts.values()), _STATE))
    for path in _DAEMON_SETS:
        found = site.api.get(f"/apis/apps/v1/namespaces/{path}")
        state[path] = found["spec"]["template"]["spec"], found["status"].get("numberReady")
    for name in _CONFIG_MAPS:
        state[name] = site.api.get(f"/api/v1/namespaces/kube-system/configmaps/{name}")["data"]
    return state


def _settle(site: Site, before: Mapping[str, object]) -> str:
    def differences() -> str:
        return ", ".join(f"{name}: {now}" for name, now in _state(site).items() if now != before[name])

    try:
        wait_until(differences, timeout=RECOVERY, what="the restored cluster", interval=2)
    except WaitTimeoutError as error:
        return str(error)
    site.wait_healthy()
    return ""
