# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The playbooks on a simulated cluster. The real checks and planners decide; only the effects of tasks are modelled."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.quorum.kubernetes.plugins.action.kube_rotation_plan import cluster_of
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.verification import refuse_downgrade
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import Run, SetVariable, advise
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import quorum
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.trial import Trial
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import removal_plan, upgrade
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import planner, stages
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import Context
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import split_list
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import restore as restore_plan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import rotation as rotation_plan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.upgrade import Action, pending_hosts

from tests.support.recovery import facts, preflight
from tests.support.recovery.administrator import Message, Outcome
from tests.support.recovery.model import EXTERNAL, FLAGS, Backup, Cluster, former, initial
from tests.support.recovery.preflight import Preflight

FIRST_BACKUP = "FIRST_FILE"  # any other value of kube_restore_backup stands for the newest backup


class _StoppedError(Exception):
    """The run has ended with errors."""


class Simulation:
    """One run. `points` has the states in which it can be killed, each with a description of what is done by then."""

    def __init__(self, cluster: Cluster, run: Run) -> None:
        self.state, self._run = cluster, run
        self.points: dict[str, Cluster] = {}
        self.outcome = Outcome()
        try:
            getattr(self, f"_{run.playbook}")()
        except QuorumError as error:
            self.outcome = Outcome([Message(error.code, str(error), error.routes)])
        except _StoppedError:
            pass

    def _reach(self, point: str, state: Cluster) -> None:
        self.state = self.points[point] = state

    def _require(self, condition: object, problem: str) -> None:
        """A task that would fail on a real cluster. The checks should have refused the run."""
        if not condition:
            self.outcome = Outcome([Message("", f"the run fails: {problem}")])
            raise _StoppedError

    def _preflight(self, operation: str, *roles: str, is_first: bool = True) -> Preflight:
        result = preflight.run(self.state, operation, self._run.variables, roles, is_first)
        self.outcome = result.outcome
        if result.outcome.errors:
            raise _StoppedError
        return result

    def _members(self) -> list[quorum.MemberView]:
        return [
            quorum.MemberView(one, self.state.data.node_name(one), responds=one in self.state.healthy_members)
            for one in sorted(self.state.members)
        ]

    def _require_health(self) -> None:
        self._require(self.state.has_endpoint, "the API endpoint is down")
        self._require(self.state.healthy_members == self.state.members, "an etcd member is down")

    def _restart(self, name: str) -> None:
        """Take a control plane out of service."""
        self._require_health()
        if name in self.state.members:
            decision = quorum.decide(self._members(), quorum.Step("restart", name))
            if not decision.allowed:
                raise QuorumError("E2307", decision.reason, decision.fix)

    def _start(self, version: str, has_flag: bool, rolled_back: Cluster | None = None) -> None:
        """Start an API server. Its log tells the administrator which setting to correct."""
        if has_flag and version in self.state.rejecting:
            self.state = rolled_back or self.state
            raise QuorumError("E2574", "kube-apiserver crashed", advise(SetVariable(FLAGS, "[]")))

    def _finalize(self, context: Context) -> None:
        self._require_health()
        for name, _facts in context.found(context.inventory.nodes):
            self._require(self.state.is_ready(self.state[name]), f"{name} is NotReady")
            self._require(context.inventory.node_name(name) == self.state.data.node_name(name), f"{name} has no Node")

    def _cluster(self, operation: str = "build") -> None:
        context, plan, *_ = self._preflight(operation)
        if not plan["restore_only"] and (version := plan["repair"]["version"]):
            first = self.state[plan["first_control_plane"]]
            addons = version if plan["repair"]["upgrade_addons"] else self.state.data.addons
            stored, desired = self.state.data.has_flag, self.state.inventory.has_flag
            flags = {"has_encryption_flag": first.can_decrypt, "has_flag": stored + desired + first.has_flag > 1}
            self._reach("updated kubeadm-config", self.state.write(version=version, addons=addons, **flags))
            context, plan, *_ = self._preflight(operation)
        if not plan["restore_only"]:
            self._apply(context, plan)
        self._finalize(context)

    def _apply(self, context: Context, plan) -> None:
        def group(name: str) -> list[str]:
            return [host for host in context.facts if f"quorum_{name}" in plan["hosts"][host]["groups"]]

        def identity(name: str) -> dict[str, bool]:
            has_former_name = plan["hosts"][name]["node_name"] == former(name)
            return {"is_moved": name in self.state.inventory.moved, "has_former_name": has_former_name}

        version, has_key = plan["versions"]["kubernetes"], bool(plan["encryption"]["source"])
        has_flag = self.state.inventory.has_flag
        joins = rotation_plan.joins(context.inventory, context.facts)
        balancers = (one.name for one in self.state.listed("lb") if one.is_up)
        self._reach("set up the load balancers", self.state.change(*balancers, is_set_up=True))
        for name, _facts in context.found(context.inventory.etcd_hosts):
            if not self.state[name].is_set_up:
                self._require(self.state.healthy_members, "etcd has no quorum")
                self._join(name, joins.journal)
        for host in (self.state[name] for name in context.facts if plan["hosts"][name]["sets_up_node"]):
            if host.kubeadm < host.kubelet:  # after an interrupted downgrade
                self.state = self.state.change(host.name, kubeadm=host.kubelet)
        for name in group("change_control_plane"):
            if plan["changes"][name]:
                self._restart(name)
                self._start(version, has_flag)
            self._reach(f"reconfigured {name}", self.state.change(name, can_decrypt=has_key, has_flag=has_flag))
        if group("change_control_plane"):
            self._reach("stored the configuration", self.state.write(has_encryption_flag=has_key, has_flag=has_flag))
        for name in group("init"):
            if context.inventory.etcd_hosts and self._run.playbook != "restore":
                raise QuorumError("E2335", "etcd already stores a Kubernetes cluster", quorum.ALREADY_IN_USE_FIX)
            self._require(self._run.playbook == "restore", "it would initialize a new, empty cluster")
            self._start(version, has_flag)
            self.state = self.state.write(version=version, addons=version, has_encryption_flag=has_key)
            self.state = self.state.write(has_flag=has_flag)
            self.state = self.state.change(name, trial=None, emulates=False, **identity(name))
            self._join(name, None, version)
            self._finish_restore()
        for name in dict.fromkeys([*group("replaced"), *group("join_control_plane"), *group("join_worker")]):
            self._require(version == self.state.data.version, f"{name} would join at another version")
            self._require(self.state.has_endpoint, "the API endpoint is down")
            is_worker = name in group("join_worker")
            assert not (is_worker and name in self.state.members), f"the etcd member of {name} would stay"
            cleaned = replace(self.state.wipe(name).change(name, **identity(name)), members=self.state.members - {name})
            partial = cleaned.change(name, is_partial=True, kubeadm=version, kubelet=version, keys=cleaned.keys)
            self._reach(f"begun to join {name}", partial)
            if trial := plan["hosts"][name]["trial"]:
                self.state = self.state.change(name, trial=Trial(**trial["record"]), emulates=True)
            self._join(name, joins.journal, version)
        if group("encryption"):
            self._reach("encrypted the Secrets", self.state.write(is_encrypted=plan["encryption"]["encrypt"]))

    def _join(self, name: str, journal: stages.Journal | None, version: str = "") -> None:
        state, role = self.state, self.state[name].role
        can_decrypt = role == "cp" and state.data.has_encryption_flag
        others = [state[one] for one in state.api_servers]
        self._require(can_decrypt or role != "cp" or not state.data.is_encrypted, f"{name} cannot decrypt Secrets")
        has_flag = role == "cp" and state.data.has_flag
        self._start(state[name].trial.version if state[name].emulates else version, has_flag)
        state = state.change(name, has_flag=has_flag)
        keys = min((one.keys for one in others), default=state.keys)
        state = state.change(name, kubeadm=version, images=version, kubelet=version, can_decrypt=can_decrypt)
        state = state.change(
            name, is_set_up=True, is_partial=False, is_stopped=False, keys=keys, known_keys=keys, journal=journal
        )
        if role == state.member_role:
            state = replace(state, members=state.members | {name})
        self._reach(f"joined {name}", state if role == "etcd" else state.register(state[name]))

    def _upgrade(self) -> None:
        context, *_, steps = self._preflight("upgrade")
        while len(steps) > 1:
            self._change_version(context, set(context.inventory.nodes) - set(steps[0].kubelets))
            self.points = {f"{point} at {steps[0].version}": state for point, state in self.points.items()}
            context, *_, steps = self._preflight("upgrade", is_first=False)
        {Action.TRIAL: self._try, Action.ROLLBACK: self._roll_back}.get(context.action, self._change_version)(context)

    def _try(self, context: Context) -> None:
        trial = Trial(self.state.inventory.version, context.version.line, str(context.version))
        for name in pending_hosts(context.inventory, context.facts, Action.TRIAL):
            self._require_health()
            self._start(trial.version, self.state[name].has_flag)
            self._reach(f"begun the trial on {name}", self.state.change(name, trial=trial, emulates=True))
            self._reach(f"started the trial on {name}", self.state.change(name, trial=replace(trial, applied=True)))

    def _roll_back(self, context: Context) -> None:
        assert self.state.data.version != context.trial.version, "a rollback was accepted after the upgrade"
        for name in pending_hosts(context.inventory, context.facts, Action.ROLLBACK):
            self._require(not self.state[name].is_stopped, f"{name} has no manifests")
            self._reach(f"rolled back {name}", self.state.change(name, trial=None, emulates=False))

    def _change_version(self, context: Context, kept=()) -> None:
        servers = context.inventory.control_planes if context.action == Action.COMMIT else ()
        self._require(self.state.has_endpoint, "the API endpoint is down")
        version = context.inventory.text("kube_version")
        hosts = (self.state[name] for name, _ in context.found(context.inventory.nodes))
        names = [
            one.name
            for one in hosts
            if one.name not in kept or (one.role == "cp" and (one.images != version or one.upgrading_to == version))
        ]
        for name in servers:
            trial = replace(context.trial, committed=True, applied=self.state[name].emulates)
            self._reach(f"recorded the commit on {name}", self.state.change(name, trial=trial))
        for name in names:
            self._require(self.state[name].is_set_up, f"{name} has no container runtime")
            self._reach(f"installed kubeadm on {name}", self.state.change(name, kubeadm=version))
        if any(one.upgrade_failed for one in self.state.hosts):  # the condition only saves time
            self._store_corrections(context)
        for name in (name for name in names if self._needs_upgrade(name, version)):
            if self.state[name].role == "cp":
                self._restart(name)
                failed = self.state.change(name, upgrading_to=version, upgrade_failed=True, etcd_of=version)
                self._start(version, self.state.data.has_flag, failed)
                self.state = self.state.change(name, has_flag=self.state.data.has_flag, etcd_of="")
                self._require(
                    self.state.data.has_encryption_flag or not self.state[name].can_decrypt, "it drops a flag"
                )
            trial = self.state[name].trial
            assert not trial or trial.committed, "a trial became an upgrade without a commit"
            if self.state[name].role == "w":
                self.state = self.state.change(*servers, trial=None)
            state = self.state.change(
                name, images=version, emulates=False, trial=trial and replace(trial, applied=False)
            )
            if state[name].role == "cp":
                is_last = all(
                    one.images == version for one in state.hosts if one.role == "cp" and one.name in state.data.nodes
                )
                state = state.write(version=version, addons=version if is_last else state.data.addons)
                minors = [int(state[one].images.split(".")[1]) for one in state.api_servers]
                assert max(minors) - min(minors) <= 1, "the API servers violate the version skew policy"
            kubelet = state[name].kubelet
            self._reach(f"run kubeadm on {name}", state.change(name, upgrading_to=version * (kubelet != version)))
            kubelet = kubelet if name in kept else version
            self._reach(f"upgraded {name}", state.change(name, kubelet=kubelet, upgrading_to="", upgrade_failed=False))
        self.state = self.state.change(*servers, trial=None)
        self._finalize(context)

    def _store_corrections(self, context: Context) -> None:
        if documents := context.plan["corrections"]["documents"]:
            self._reach("stored the corrections", self.state.write(has_flag="runtime-config" in str(documents)))

    def _needs_upgrade(self, name: str, version: str) -> bool:
        state, host = self.state, self.state[name]
        found = upgrade.Versions({}, host.kubelet)
        if host.role == "cp":
            kubelets = tuple(node["version"] for node in facts.nodes(state) if node["roles"])
            found = upgrade.Versions(
                {stages.API_SERVER: host.images}, host.kubelet, state.data.version, kubelets, state.data.addons
            )
        return bool(upgrade.reasons(found, version))

    def _rotate(self) -> None:
        context, *_ = self._preflight("rotate")
        given = self._run.variables
        names = [given["kube_rotate"]] if "kube_rotate" in given else []
        order = planner.Order(names, "kube_confirm_rotate" in given, "kube_rotate_abandon" in given)
        order = replace(order, jwks_pause=given.get("kube_rotate_jwks_pause", "auto"))
        while True:
            hosts = {
                one.name: facts.inspect(self.state, one) for one in self.state.listed("cp", "w", "etcd") if one.is_up
            }
            plan = planner.next_step(cluster_of(context.inventory, context.facts, hosts), order)
            self._require_health()
            if plan.stage == stages.CLEANUP:
                self.state = replace(self.state, keys=self.state[self.state.api_servers[0]].keys)
            if plan.stage in (stages.PREPARE, planner.PAUSE, stages.CLEANUP):
                self._back_up()
            for name in plan.hosts:
                self._perform_stage(plan, name)
            if plan.stage in (*planner.PAUSES, stages.CLEANUP):
                return

    def _perform_stage(self, plan: planner.Plan, name: str) -> None:
        old_keys, host = self.state.keys, self.state[name]
        if stages.ETCD in plan.restarts.get(name, ()):
            self._restart(name)
        if plan.stage == stages.PREPARE:
            fields = {"journal": stages.Journal(str(old_keys + 1), tuple(plan.names)), "known_keys": old_keys + 1}
        elif plan.stage == stages.ABANDON:
            fields = {"journal": replace(host.journal, abandoned=True, finished=plan.resume_after)}
        else:
            fields = {"journal": None if plan.stage == stages.CLEANUP else replace(host.journal, finished=plan.stage)}
        if plan.stage == stages.SWITCH:
            fields["keys"] = old_keys if plan.abandoned else old_keys + 1
        self._reach(f"performed {plan.stage} on {name}", self.state.change(name, **fields))

    def _backup(self) -> None:
        self._preflight("backup", "cp", "etcd")
        survivor = self._run.variables.get("kube_backup_from_member")
        self._require(survivor or self.state.api_servers, "the API is down")
        self._back_up()

    def _back_up(self) -> None:
        self._reach("taken a backup", replace(self.state, backup=Backup(self.state.data, self.state.keys)))

    def _restore(self) -> None:
        context, cluster_plan, *_ = self._preflight("restore")
        self._restore_plan = plan = restore_plan.make(context.inventory, context.facts, cluster_plan)
        state, phases = self.state, plan["phases"]
        backup = (initial(state.layout) if self._run.variables["kube_restore_backup"] == FIRST_BACKUP else state).backup
        refuse_downgrade(backup.data.version, plan["version"])
        members = frozenset(phases["stacked"] + phases["external"])
        self._require(not phases["kept_etcd"] or state.healthy_members == state.members, "the kept etcd is unhealthy")
        state = state.change(*phases["control_planes"], is_restoring=bool(members))
        self._reach("marked the control planes", state)
        self._reach("stopped the control planes", state.change(*phases["stop"], *phases["external"], is_stopped=True))
        self._require(not (members and self.state.healthy_members), "it would split the cluster")
        keys = {"keys": backup.keys, "journal": None}
        state = self.state.change(*phases["control_planes"], *phases["external"], **keys).change(
            *phases["external"], is_set_up=True, is_stopped=False
        )
        state = replace(state, keys=backup.keys, **({"data": backup.data, "members": members} if members else {}))
        self._reach(
            "replaced the data", state.change(*phases["pki"], is_partial=True, can_decrypt=backup.data.is_encrypted)
        )
        self._reach("started the control planes", self.state.change(*phases["start"], is_stopped=False))
        self.state = self.state.change(*phases["workers"], **keys)
        if phases["start"]:
            self._require(self.state.api_servers or not state.is_trial_broken, "the API servers do not start")
            self._finish_restore()
        self._cluster(scope.AFTER_RESTORE)

    def _finish_restore(self) -> None:
        plan = self._restore_plan
        state = self.state
        for host in state.hosts:
            if state.data.node_name(host.name) not in plan["nodes"]:
                state = state.unregister(host.name)
            if (former(host.name) if host.has_former_name else host.name) in plan["restarted"] + plan["reconnecting"]:
                state = state.register(host)
        self._reach("updated the Nodes", state.change(*plan["phases"]["control_planes"], is_restoring=False))

    def _remove_node(self) -> None:
        inventory = self._preflight("remove_node", "cp", "w", "lb").context.inventory
        state, node_name = self.state, self.state.data.node_name
        self._require(state.has_endpoint, "the API endpoint is down")
        hosts = [
            removal_plan.HostToRemove(
                one.name,
                inventory.node_name(one.name),
                "",
                one.is_up,
                one.is_set_up or one.is_partial,
                inventory.is_control_plane(one.name),
            )
            for one in map(state.__getitem__, split_list(self._run.variables["kube_remove_hosts"]))
        ]
        for host in hosts:
            named = {one for one in state.data.nodes if node_name(one) == host.name}
            assert named == state.data.nodes & {host.host}, f"{host.host} would be removed as {host.name}"
        servers = [quorum.ControlPlane(node_name(one), state.is_ready(state[one])) for one in inventory.control_planes]
        members = [] if state.layout == EXTERNAL else self._members()
        host_of = {inventory.node_name(host): host for host in inventory.nodes}
        for removal in removal_plan.plan(hosts, facts.nodes(state), members, servers, (), host_of):
            name = removal.host
            self._reach(f"removed the member {name}", replace(self.state, members=self.state.members - {name}))
            self._reach(f"reset {name}", self.state.wipe(name) if removal.reset else self.state)
            self._reach(f"deleted the Node {name}", self.state.unregister(name))

    def _reset(self) -> None:
        names = self._run.limit.split(",")
        self._require(self.state.healthy_members.isdisjoint(names), "a voting member cannot be reset")
        has_data = any(self.state[name].clone_of.startswith("cp") for name in names)
        self._require(self.state.healthy_members or not has_data, "etcd's data is kept without quorum")
        self.state = self.state.wipe(*names)
