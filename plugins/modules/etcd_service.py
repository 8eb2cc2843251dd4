#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_service
short_description: Start, join and restart the etcd member of this host, without risking quorum (internal)
description:
  - With V(started), starts the member without waiting, because a member is ready only when a majority is running. The
    member bootstraps a new cluster only if no member has data.
  - C(needs) reports whether the member must still join an existing cluster, or restart because files have changed.
  - With V(joined), a member without data joins as a learner and is promoted when it has caught up. If it has lost its
    data, its old entry is first removed from the member list. Stale or corrupt data counts as lost, and is renamed.
  - With V(restarted), a member whose files changed after it started transfers leadership and restarts as soon as that
    is safe for quorum. The module then waits until all members are healthy and consistent.
  - If a member with data fails with new O(files), the previous ones are restored, and the task fails with the cause.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
options:
  state:
    description: Whether to start the member, join it to an existing cluster, or restart it.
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
  all_members_empty:
    description: Whether no member has data. Only then can a new cluster be bootstrapped.
    type: bool
    default: false
  in_use:
    description: Whether a Kubernetes cluster already uses this etcd. If so, no new cluster is bootstrapped.
    type: bool
    default: false
  token:
    description: The C(--initial-cluster-token), which keeps clusters apart during bootstrap.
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
    description: Files whose change requires a restart.
    type: list
    elements: path
    default: []
  files:
    description:
      - The member's environment file and systemd unit. The unit is also enabled.
      - V(started) writes them only if the member is down or has no data. Otherwise V(restarted) writes them.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: Path of the file.
        type: path
        required: true
      content:
        description: Its content.
        type: str
        required: true
  unusable:
    description: Whether the member's data counts as lost unless the member serves reads, so that it joins again.
    type: bool
    default: false
  ignore_nospace:
    description: Whether members with a NOSPACE alarm count as healthy. Use it to restart them with a larger quota.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for each step.
    type: float
    default: 120
attributes:
  check_mode:
    support: full
    description: Reports what would be done.
  diff_mode:
    support: full
    description: Shows the steps and the changed files.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - needs: the action that this member still needs, `join`, `restart` or empty. Do it on one member at a time.
# - pending_files (when `files` is given): the entries of `files` that have not been written. Pass them to `restarted`.

import os
from functools import cached_property

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.change import exclusive
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.paths import ETCD_CHECKPOINT_NAME, ETCD_DATA, EXTERNAL_ETCD
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._core.waiter import wait_until
from ..module_utils._etcd import bootstrap as etcd_bootstrap
from ..module_utils._etcd import corruption, data_directory, data_guard, raft_snapshot
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd import release as etcd_release
from ..module_utils._etcd.client import HttpGateway
from ..module_utils._etcd.members import ClusterView, disagreements
from ..module_utils._etcd.membership import Membership
from ..module_utils._etcd.quorum import Step, decide
from ..module_utils._etcd.service import Service
from ..module_utils._etcd.settings import Settings, pending
from ..module_utils._host import files as host_files
from ..module_utils._host.configuration import HostConfig
from ..module_utils._host.kernel import KernelView


class LocalMember:
    """The etcd member that runs on this host."""

    def __init__(self, module: AnsibleModule, membership: Membership, runner: Runner) -> None:
        self._params = params = module.params
        self._membership = membership
        self._runner = runner
        self._service = Service(runner, params["service"])
        self.host = HostConfig(runner, KernelView(), membership.dry_run)
        self.steps = self.host.changes
        self.files = [host_files.DesiredFile(**entry) for entry in params["files"]]
        self.warnings: list[str] = []
        self._name = params["name"]
        self._peer_url = etcd_bootstrap.peer_url(etcd_bootstrap.member_named(params["members"], self._name))
        self._identifiers = (self._name, self._peer_url)
        checkpoint = os.path.join(os.path.dirname(params["bootstrap_file"]), ETCD_CHECKPOINT_NAME)
        has_peers = len(params["members"]) > 1
        self._settings = Settings(self.host, self._service, membership, self._peer_url, has_peers, checkpoint)

    @cached_property
    def _data_problem(self) -> str:
        """Why the member cannot continue with the data that it has, or ""."""
        if not self._has_wal:
            return ""
        if cause := self._service.crash_cause(self._params["data_directory"]):
            return cause
        if self._params["unusable"] and not self._settings.responds():
            return data_guard.UNUSABLE
        members = self._membership.observe().as_dict()["members"] if self._service.state.ready else []
        is_alarmed = any(self._peer_url in one["peer_urls"] for one in corruption.replaceable(members))
        return corruption.ALARMED if is_alarmed else ""

    @property
    def _gateway(self) -> HttpGateway:
        gateway = etcd_options.gateway_of(self._params)
        gateway.timeout = raft_snapshot.REQUEST_SECONDS
        return gateway

    @property
    def _has_wal(self) -> bool:
        return data_guard.has_wal(Disk(), os.path.join(self._params["data_directory"], data_guard.WAL))

    @property
    def _has_data(self) -> bool:
        return self._has_wal and not self._data_problem

    @property
    def _needs_restart(self) -> bool:
        return bool(pending(self.files)) or self._service.is_older_than(self._params["restart_on"])

    def recover(self) -> None:
        """Keep or roll back the change that a killed run has left."""
        if self.files and (steps := self._settings.recover()):
            self.steps += steps
            self._service = self._service.refreshed()

    def start(self) -> str:
        """Start the member, unless it must join first. Return the pending action: "join", "restart" or ""."""
        if self._has_data:
            return self._start_with_data()
        start = self._decide_start()
        self._settings.write(self.files)
        if start.action == "join":
            if start.lost or self._data_problem:
                problem = self._data_problem or f"has no data in {self._params['data_directory']}"
                self.warnings = [f"W1033 {self._name} etcd member: {problem}. Fix: {data_guard.REJOIN_FIX}."]
            return "join"
        cluster = etcd_bootstrap.initial_cluster(self._params["members"])
        self._write_bootstrap(cluster, etcd_bootstrap.NEW)
        self._control_service(
            "bootstrap a new cluster" if start.action == "form" else "finish bootstrapping the cluster", "start"
        )
        return ""

    def _start_with_data(self) -> str:
        new_files = pending(self.files)
        if new_files and not self._service.state.ready:
            # A member that is down goes first: the new settings may repair it, and no other can restart without it.
            self._settings.apply(new_files)
            self.steps.append("start the member")
            return ""
        if self._service.state.ready and self._needs_restart and self._is_unhealthy_minority():
            self._check_version()
            self._settings.apply(new_files)
            self.steps.append("restart the unhealthy member")
            return ""
        if not new_files:
            self._settings.write(self.files)  # their owner and mode may differ, or the unit may be disabled
        if not self._service.state.running:
            self._control_service("start the member", "start")
        elif self._service.state.ready:
            self._remove_bootstrap_file()
        return "restart" if self._needs_restart else ""

    def _is_unhealthy_minority(self) -> bool:
        """Whether this member serves no reads, while the others keep quorum without it."""
        view = self._membership.observe()
        member = view.find(self._peer_url)
        return bool(member and not member.responds and decide(view.members, Step("restart", self._peer_url)).allowed)

    def join(self) -> None:
        """Add a member without data to the cluster, start it and promote it."""
        start = None if self._has_data else self._decide_start()
        if start is None or start.action != "join":
            # An earlier run has added this member. It may still be a learner.
            if not self._service.state.running:
                self.start()
            self._promote()
            return
        if start.lost:
            self.steps += self._membership.remove(*self._identifiers).steps
        if self._data_problem:
            self._control_service("stop the member", "stop")
            self._set_data_aside()
        self.steps += self._membership.add_learner(*self._identifiers).steps
        if self._membership.dry_run:
            self.steps += ["start the member", f"promote {self._name}"]
            return
        view = self._membership.query()
        cluster = etcd_bootstrap.existing_cluster(view, self._name, self._peer_url)
        self._write_bootstrap(cluster, etcd_bootstrap.EXISTING)
        self._control_service("start the member", "restart" if self._service.state.running else "start")
        self._promote()
        self._wait_until_healthy()
        if (own := self._membership.query().find(self._peer_url)) and own.view:
            directory = self._params["data_directory"]
            raft_snapshot.ensure_after_join(Disk(), directory, own.view.version, self._gateway, own.client_urls[0])

    def _promote(self) -> None:
        try:
            self.steps += self._membership.promote(*self._identifiers).steps
        except QuorumError as error:
            service = self._service.refreshed()
            if not service.has_exited:
                raise
            raise QuorumError(error.code, f"{error.problem}; it exited: {service.exit_reason()}", error.fix) from error

    def _remove_bootstrap_file(self) -> None:
        """Remove the environment file for the first start, if the unit that started the member has left it."""
        path = self._params["bootstrap_file"]
        if not os.path.exists(path):
            return
        self.steps.append(f"remove {path}")
        if not self._membership.dry_run:
            Disk().remove(path)

    def _set_data_aside(self) -> None:
        self.steps.append("move the stale data aside")
        if not self._membership.dry_run:
            self._service.wait_until_stopped(self._params["timeout"])
            data_directory.set_aside(Disk(), self._params["data_directory"])

    def restart(self) -> None:
        """Restart the member as soon as that is safe for quorum. Then wait until the cluster is healthy."""
        if not self._needs_restart:
            return
        new_files = pending(self.files)
        # In check mode, the members that a real run would have started or added by now are still missing.
        if not (new_files and self._membership.dry_run):
            installed = self._check_version()
            self._membership.wait_until_restart_is_safe(self._peer_url)
            if not (self._membership.dry_run or installed.startswith(raft_snapshot.OLD)):
                self._ensure_raft_snapshot()
            if len(self._params["members"]) > 1:
                self.steps += self._membership.follow(*self._identifiers).steps
        self._settings.apply(new_files)
        self.steps.append("restart the member")
        self._wait_until_healthy()

    def _ensure_raft_snapshot(self) -> None:
        own = self._membership.query().find(self._peer_url)
        if own and own.view and own.view.version.startswith(raft_snapshot.OLD):
            raft_snapshot.ensure(Disk(), self._params["data_directory"], self._gateway, own.client_urls[0])
            self._membership.wait_until_restart_is_safe(self._peer_url)  # it may have taken minutes

    def _decide_start(self) -> etcd_bootstrap.Start:
        all_members_empty = self._params["all_members_empty"]
        view = ClusterView(()) if all_members_empty else self._query_peers()
        return etcd_bootstrap.decide(self._name, self._peer_url, all_members_empty, view, self._params["in_use"])

    def _query_peers(self) -> ClusterView:
        """The status of the other members. They may still be starting, so wait for them. A timeout is not an error."""
        try:
            return wait_until(
                self._membership.observe,
                lambda view: [] if view.members else [view.error],
                self._params["timeout"],
                "E2301",
            )
        except QuorumError:
            return self._membership.observe()

    def _write_bootstrap(self, cluster: str, state: str) -> None:
        if self._membership.dry_run:
            return
        text = etcd_bootstrap.environment(cluster, state, self._params["token"])
        path = self._params["bootstrap_file"]
        host_files.put(host_files.DesiredFile(path, text), host_files.read(path))

    def _control_service(self, step: str, verb: str) -> None:
        self.steps.append(step)
        if not self._membership.dry_run:
            self._service.control(verb)

    def _check_version(self) -> str:
        """Return the installed version. Refuse if it is too new for the version that any member still runs."""
        installed = etcd_release.installed_version(self._runner, "/usr/local/bin/etcd")
        for version in sorted({view.version for view in self._membership.query().views}):
            etcd_release.require_upgradable(version, installed or version)
        return installed

    def _wait_until_healthy(self) -> None:
        """Wait until the new process is ready and etcd is healthy. The old process may still respond briefly."""
        if self._membership.dry_run:
            return

        def observe() -> tuple[Service, ClusterView]:
            return self._service.refreshed(), self._membership.observe()

        def blockers(observed: tuple[Service, ClusterView]) -> list[str]:
            service, view = observed
            has_restarted = service.state.ready and service.state.started_at != self._service.state.started_at
            return disagreements(view) if has_restarted else [f"{self._name} has not started yet"]

        fix = f"check journalctl -u {self._service.name}"
        wait_until(observe, blockers, self._params["timeout"], "E2305", fix)


def run(module: AnsibleModule, membership: Membership, runner: Runner) -> Result:
    member, needs = LocalMember(module, membership, runner), ""
    member.recover()
    if module.params["state"] == "started":
        needs = member.start()
    elif module.params["state"] == "joined":
        member.join()
    else:
        member.restart()
    result: Result = {**changed(member.steps), "steps": member.steps, "needs": needs}
    if member.host.diff:
        result["diff"] = [*member.host.diff, result["diff"]]
    if member.files:
        result["pending_files"] = [{"path": file.path, "content": file.content} for file in pending(member.files)]
    if member.warnings:
        result["warnings"] = member.warnings
    return result


def peer_endpoints(members: list[etcd_bootstrap.MemberSpec], local_name: str) -> list[str]:
    """The client URLs of the other members, or of this one if it is the only one."""
    urls = {str(member.get("name")): str(member.get("client_url")) for member in members}
    return [url for name, url in urls.items() if name != local_name] or list(urls.values())


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            "state": {"type": "str", "choices": ["started", "joined", "restarted"], "default": "started"},
            "name": {"type": "str", "required": True},
            "members": {"type": "list", "elements": "dict", "required": True},
            "all_members_empty": {"type": "bool", "default": False},
            "in_use": {"type": "bool", "default": False},
            "token": {"type": "str", "default": "kubernetes", "no_log": False},
            "data_directory": {"type": "path", "default": ETCD_DATA},
            "bootstrap_file": {"type": "path", "default": f"{EXTERNAL_ETCD}/bootstrap.env"},
            "service": {"type": "str", "default": "etcd"},
            "restart_on": {"type": "list", "elements": "path", "default": []},
            "files": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {"path": {"type": "path", "required": True}, "content": {"type": "str", "required": True}},
            },
            "unusable": {"type": "bool", "default": False},
            "ignore_nospace": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 120},
        },
        supports_check_mode=True,
    )
    endpoints = peer_endpoints(module.params["members"], module.params["name"])
    membership = etcd_options.membership_of(module.params, endpoints, module.check_mode)
    membership.ignore_nospace = module.params["ignore_nospace"]
    with exclusive(os.path.dirname(module.params["bootstrap_file"])):
        finish(module, lambda: run(module, membership, SubprocessRunner()))


if __name__ == "__main__":
    main()
