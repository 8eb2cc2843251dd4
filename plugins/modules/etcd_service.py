#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Start, join and restart the etcd member of this host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_service
short_description: Start, join and restart the etcd member of this host, as the quorum rule allows
version_added: 0.1.0
description:
  - With V(started) it starts the member, but does not wait, because a member is ready only when a majority runs. The
    member forms a new cluster only if no member has data.
  - RV(needs) says whether the member must still join an existing cluster, or restart because of newer files.
  - With V(joined) a member without data joins as a learner and is promoted when it has caught up. If it has lost its
    data, its old entry is removed first.
  - With V(restarted) a member whose files are newer than its start is restarted as soon as the quorum rule allows it.
    Before that it hands leadership over. Then the module waits until all members agree again.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
options:
  state:
    description: What to do.
    type: str
    choices: [started, joined, restarted]
    default: started
  name:
    description: Name of this member.
    type: str
    required: true
  members:
    description: All members of the cluster, each with C(name), C(peer_url) and C(client_url). Other keys are ignored.
    type: list
    elements: dict
    required: true
  nobody_has_data:
    description: Whether no member has data. Then a new cluster may be formed.
    type: bool
    default: false
  in_use:
    description: Whether a Kubernetes cluster already has its data here. Then no new cluster may be formed.
    type: bool
    default: false
  token:
    description: Token that keeps clusters apart while they form.
    type: str
    default: kubernetes
  data_directory:
    description: Data directory of the member.
    type: path
    default: /var/lib/etcd
  bootstrap_file:
    description: Environment file for the first start. The service removes it afterwards.
    type: path
    default: /etc/etcd/bootstrap.env
  service:
    description: Name of the systemd service.
    type: str
    default: etcd
  restart_on:
    description: Files that need a restart when they change.
    type: list
    elements: path
    default: []
  timeout:
    description: Seconds to wait for each step.
    type: float
    default: 120
attributes:
  check_mode:
    support: full
    description: Says what would be done.
  diff_mode:
    support: full
    description: Shows the steps.
"""

EXAMPLES = r"""
- name: Start this member
  quorum.kubernetes.etcd_service:
    name: etcd1
    nobody_has_data: true
    members:
      - name: etcd1
        peer_url: https://10.0.0.41:2380
        client_url: https://10.0.0.41:2379
"""

RETURN = r"""
needs:
  description: What must still be done, one member at a time. V(join), V(restart) or empty.
  returned: success
  type: str
steps:
  description: What was done, or would be, a sentence each.
  returned: success
  type: list
  elements: str
"""

import os
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.checks.findings import Finding
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.module import changed, finish
from ..module_utils.core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils.core.waiter import wait_until
from ..module_utils.etcd import bootstrap as etcd_bootstrap
from ..module_utils.etcd import client as etcd_client
from ..module_utils.etcd import data_directory, lost_data
from ..module_utils.etcd import options as etcd_options
from ..module_utils.etcd import release as etcd_release
from ..module_utils.etcd.members import ClusterView, disagreements
from ..module_utils.etcd.membership import Membership
from ..module_utils.etcd.quorum import Step, decide
from ..module_utils.host import files as host_files
from ..module_utils.host import services
from ..module_utils.host.services import WantedService


class Service:
    """The systemd service of the member."""

    def __init__(self, runner: Runner, name: str) -> None:
        self._runner = runner
        self.name = name
        shown = self._systemctl(*services.SHOW, name)
        self.seen = services.parse_show(shown, services.boot_time())

    def is_older_than(self, paths: list[str]) -> bool:
        """Whether the running process started before one of the files was written."""
        wanted = WantedService(self.name, restart_on=tuple(paths))
        return "restart" in services.actions(wanted, self.seen, (), services.file_times(wanted))

    def act(self, verb: str) -> None:
        """Start, stop or restart. Do not wait, because a member is ready only when a majority is."""
        self._systemctl("--no-block", verb, self.name)

    def log(self, since: float) -> str:
        """The last lines of its journal since this time (seconds since the epoch), newest first."""
        # With only --since and --lines, older versions of journalctl show the first lines.
        lines = [f"--since=@{int(since)}", "--reverse", "--lines=100"]
        argv = ["journalctl", f"--unit={self.name}", *lines, "--output=cat", "--no-pager"]
        return self._runner.run(argv, timeout=30).stdout

    def _systemctl(self, *arguments: str) -> str:
        return run_checked(
            self._runner, ["systemctl", *arguments], "E2333", "systemd must run here.", timeout=60
        ).stdout


def _stopped(service: Service) -> list[str]:
    return [f"{service.name} still runs"] if service.seen.running else []


class LocalMember:
    """The member of this host."""

    def __init__(self, params: Mapping[str, Any], membership: Membership, runner: Runner) -> None:
        self._params = params
        self._membership = membership
        self._runner = runner
        self._service = Service(runner, params["service"])
        self.steps: list[str] = []
        self.warnings: list[str] = []
        self._name = params["name"]
        self._peer_url = etcd_bootstrap.peer_url(etcd_bootstrap.own_member(params["members"], self._name))
        self._keys = (self._name, self._peer_url)
        # The data is older than what the member has acknowledged, for example after a rollback of its virtual machine.
        self._is_outdated = not self._service.seen.ready and self._ended_as_outdated()

    def _ended_as_outdated(self) -> bool:
        """Whether the service ended with that error since its present data was created."""
        try:
            put_there = os.stat(os.path.join(self._params["data_directory"], "member")).st_ctime
        except OSError:
            return False
        return lost_data.is_outdated(self._service.log(put_there))

    @property
    def _has_data(self) -> bool:
        folder = os.path.join(self._params["data_directory"], lost_data.WAL)
        return lost_data.has_log(Disk(), folder) and not self._is_outdated

    @property
    def _needs_restart(self) -> bool:
        return self._service.is_older_than(self._params["restart_on"])

    def start(self) -> str:
        """Start the member, unless it must join first. Return what must still be done."""
        if self._has_data:
            if not self._service.seen.running:
                self._do("start the member", "start")
            elif self._service.seen.ready:
                self._forget_bootstrap()
            return "restart" if self._needs_restart else ""
        how = self._how()
        if how.action == "join":
            if how.lost:
                loss = lost_data.OUTDATED if self._is_outdated else f"has no data in {self._params['data_directory']}"
                self.warnings = [str(Finding("1033", "member of etcd", "", loss, lost_data.REJOINS, self._name))]
            return "join"
        cluster = etcd_bootstrap.initial_cluster(self._params["members"])
        self._write_bootstrap(cluster, etcd_bootstrap.NEW)
        self._do("form a new cluster" if how.action == "form" else "finish forming the cluster", "start")
        return ""

    def join(self) -> None:
        """Let a member without data join."""
        how = None if self._has_data else self._how()
        if how is None or how.action != "join":
            # An earlier run has added this member. It may still be a learner.
            if not self._service.seen.running:
                self.start()
            self.steps += self._membership.promote(*self._keys).steps
            return
        if how.lost:
            self.steps += self._membership.remove(*self._keys).steps
        if self._is_outdated:
            self._do("stop the member", "stop")
            self._set_data_aside()
        self.steps += self._membership.add_learner(*self._keys).steps
        if self._membership.dry_run:
            self.steps += ["start the member", f"promote {self._name}"]
            return
        view = self._membership.look()
        cluster = etcd_bootstrap.existing_cluster(view, self._name, self._peer_url)
        self._write_bootstrap(cluster, etcd_bootstrap.EXISTING)
        self._do("start the member", "restart" if self._service.seen.running else "start")
        self.steps += self._membership.promote(*self._keys).steps
        self._wait_until_settled()

    def _forget_bootstrap(self) -> None:
        """Remove the file of the first start, which older versions of this collection left."""
        path = self._params["bootstrap_file"]
        if not os.path.exists(path):
            return
        self.steps.append(f"remove {path}")
        if not self._membership.dry_run:
            Disk().remove(path)

    def _set_data_aside(self) -> None:
        self.steps.append("rename its outdated data")
        if not self._membership.dry_run:
            wait_until(lambda: Service(self._runner, self._service.name), _stopped, self._params["timeout"], "E2305")
            data_directory.set_aside(Disk(), self._params["data_directory"])

    def restart(self) -> None:
        """Restart the member as soon as the quorum rule allows it. Wait until all members agree again."""
        if not self._needs_restart:
            return
        self._refuse_bad_version()
        self._wait_until_allowed()
        if self._has_peers:
            self.steps += self._membership.follow(*self._keys).steps
        self._do("restart the member", "restart")
        self._wait_until_settled()

    @property
    def _has_peers(self) -> bool:
        return len(self._params["members"]) > 1

    def _how(self) -> etcd_bootstrap.Start:
        nobody = self._params["nobody_has_data"]
        view = ClusterView(()) if nobody else self._others()
        return etcd_bootstrap.decide(self._name, self._peer_url, nobody, view, self._params["in_use"])

    def _others(self) -> ClusterView:
        """What the other members report. They may be starting now, so wait for them. Their silence is no error here."""
        try:
            return wait_until(
                self._look, lambda seen: [] if seen.members else [seen.error], self._params["timeout"], "E2301"
            )
        except QuorumError:
            return self._look()

    def _write_bootstrap(self, cluster: str, state: str) -> None:
        if self._membership.dry_run:
            return
        text = etcd_bootstrap.environment(cluster, state, self._params["token"])
        path = self._params["bootstrap_file"]
        host_files.put(host_files.WantedFile(path, text), host_files.read(path))

    def _do(self, step: str, verb: str) -> None:
        self.steps.append(step)
        if not self._membership.dry_run:
            self._service.act(verb)

    def _refuse_bad_version(self) -> None:
        """Refuse if the new program is too new for the version that other members still run."""
        installed = etcd_release.installed_version(self._runner, "/usr/local/bin/etcd")
        for version in sorted({view.version for view in self._membership.look().views}):
            etcd_release.refuse_bad_step(version, installed or version)

    def _wait_until_allowed(self) -> None:
        def missing(view: ClusterView) -> list[str]:
            decision = decide(view.for_quorum(), Step("restart", self._peer_url), self._membership.control_planes)
            return [] if decision.allowed else [decision.why]

        wait_until(self._membership.look, missing, self._params["timeout"], "E2307", "Repair the other members first.")

    def _wait_until_settled(self) -> None:
        """Wait until the new process is ready and all members agree. The old process may still answer for a while."""
        if self._membership.dry_run:
            return

        def observe() -> tuple[Service, ClusterView]:
            return Service(self._runner, self._service.name), self._look()

        def missing(seen: tuple[Service, ClusterView]) -> list[str]:
            service, view = seen
            is_new = service.seen.ready and service.seen.started_at != self._service.seen.started_at
            return disagreements(view) if is_new else [f"{self._name} has not started yet"]

        fix = f"Look at: journalctl -u {self._service.name}"
        wait_until(observe, missing, self._params["timeout"], "E2305", fix)

    def _look(self) -> ClusterView:
        """What all members report. It is no error if none answers, because the only member may be starting."""
        return etcd_client.look(self._membership.gateway, self._membership.endpoints)


def run(params: Mapping[str, Any], membership: Membership, runner: Runner) -> dict[str, Any]:
    """Start, join or restart the member, and return the module's result."""
    member, needs = LocalMember(params, membership, runner), ""
    if params["state"] == "started":
        needs = member.start()
    elif params["state"] == "joined":
        member.join()
    else:
        member.restart()
    warnings = {"warnings": member.warnings} if member.warnings else {}
    return {**changed(member.steps), "steps": member.steps, "needs": needs, **warnings}


def endpoints_of_others(params: Mapping[str, Any]) -> list[str]:
    """The client URLs of the other members, or of this one if it is the only one."""
    urls = {str(member.get("name")): str(member.get("client_url")) for member in params["members"]}
    return [url for name, url in urls.items() if name != params["name"]] or list(urls.values())


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            "state": {"type": "str", "choices": ["started", "joined", "restarted"], "default": "started"},
            "name": {"type": "str", "required": True},
            "members": {"type": "list", "elements": "dict", "required": True},
            "nobody_has_data": {"type": "bool", "default": False},
            "in_use": {"type": "bool", "default": False},
            "token": {"type": "str", "default": "kubernetes", "no_log": False},
            "data_directory": {"type": "path", "default": "/var/lib/etcd"},
            "bootstrap_file": {"type": "path", "default": "/etc/etcd/bootstrap.env"},
            "service": {"type": "str", "default": "etcd"},
            "restart_on": {"type": "list", "elements": "path", "default": []},
            "timeout": {"type": "float", "default": 120},
        },
        supports_check_mode=True,
    )
    params = module.params
    membership = etcd_options.membership_of(params, endpoints_of_others(params), module.check_mode)
    finish(module, lambda: run(params, membership, SubprocessRunner()))


if __name__ == "__main__":
    main()
