# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A lab cluster that events happen to. The model follows along, and every run is checked against it."""

from __future__ import annotations

import json
import random
import re
import signal
import time
from dataclasses import replace
from pathlib import Path

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, HostStep, Run

from tests.support.clients import etcd
from tests.support.clients.kube_api import KubeApi, nodes_missing, read_kubeconfig
from tests.support.failures import power_loss
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, kubeconfig_path, part_of_inventory, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.recovery import events, printed
from tests.support.recovery.administrator import Outcome
from tests.support.recovery.ledger import Ledger
from tests.support.recovery.model import EXTERNAL, NEW, OLD, Cluster, initial
from tests.support.recovery.playbooks import FIRST_BACKUP, Simulation
from tests.support.recovery.sequences import Kill
from tests.support.runs.playbook import PlaybookRun, parse_recap
from tests.support.sites.site import MINUTE, Site

#: What the lab's inventory sets along with kube_version.
_VERSION_VARIABLES = ("kube_package_key_url", "kube_etcd_version", "kube_etcd_archive_checksum")
_RUN_SECONDS = 20 * MINUTE
#: The first play of restore.yml in which the API servers can serve the restored data.
_RESTORED = "PLAY [Start the control planes]"


class LabSite:
    """`candidates` are the states of the model that fit all runs so far. A killed run leaves several."""

    def __init__(self, lab: Lab, directory: Path, report: Figure) -> None:
        self._lab, self._report = lab, report
        self._variables = {}
        for version in (NEW, OLD):
            lab.offer(version)
            self._machines = read_inventory(lab.inventory())
            names = _VERSION_VARIABLES[: 1 if lab.topology == EXTERNAL else None]  # external etcd keeps its version
            self._variables[version] = {name: self._machines.variable(name) for name in names}
        self._site = Site("chaos", replace(self._machines, path=self._machines.path.with_name("chaos.ini")), directory)
        self._backups: dict[Path, float] = {}  # when the run that took it started
        self.candidates = [initial(lab.topology)]
        self.unpredicted: list[str] = []
        self.ledger = Ledger(self._machines)

    @property
    def _model(self) -> Cluster:
        """Any candidate: all have the same inventory and the same running machines."""
        return self.candidates[0]

    @property
    def api(self) -> KubeApi:
        config = read_kubeconfig(kubeconfig_path(self._machines))
        # Advice can end with a replaced control plane, which has no API server until the next run.
        host = max(self._running("cp"), key=lambda host: any(one[host.name].is_set_up for one in self.candidates))
        return KubeApi(replace(config, server=f"https://{host.address}:6443"))

    def _running(self, *roles: str) -> list[Host]:
        return [self._machines.hosts[one.name] for one in self._model.listed(*roles) if one.is_up]

    def happen(self, event: events.Event, kill: Kill | None) -> None:
        self._report(f"event: {event.name}")
        for step in event.steps:
            outcome = self._run(step, kill) if isinstance(step, Run) else self.do(step)
            if outcome is None or outcome.errors:
                return

    def lose_power(self, dice: random.Random) -> None:
        """Cut the power of all hosts, damage the state of one node, and follow the advice of check.yml.

        The model has no such state, so the cluster must be healthy before.
        """
        damaged, kind = dice.choice(self._running("cp", "w")), dice.choice(list(power_loss.DAMAGE))
        self._report(f"event: a power loss damages {kind} on {damaged.name}")
        power_loss.cut_power(self._lab, self._running(), damaged, kind)
        if trouble := power_loss.first_error(self._site):
            self._report(f"  {trouble['seen']} Fix: {trouble['fix']}")
            assert power_loss.follow(self._site, trouble)[1] == ""
        assert power_loss.first_error(self._site) is None
        assert self.problems() == []

    def do(self, step) -> Outcome:
        if isinstance(step, Run):
            return self._run(step, None)
        self._report(f"  {step}")
        if isinstance(step, events.PowerOff):
            self._lab.node("kill", step.host)
        elif isinstance(step, HostStep) and step.action in (HostAction.START, HostAction.REPLACE):
            for host in step.hosts:
                self._lab.node(step.action.name.lower(), host)
        self.candidates = list(dict.fromkeys(events.apply(one, step) for one in self.candidates))
        return Outcome()

    def _run(self, step: Run, kill: Kill | None) -> Outcome | None:
        """None if the run was killed."""
        variables, began = dict(step.variables), time.time()
        if step.playbook == "restore":
            backup = list(self._backups)[0 if variables["kube_restore_backup"] == FIRST_BACKUP else -1]
            variables |= {"kube_restore_backup": str(backup), "kube_confirm_restore": "kubernetes"}
        if step.playbook == "reset":
            variables.setdefault("kube_confirm_reset", "kubernetes")  # instead of the prompt
        options = [f"--extra-vars={name}={value}" for name, value in variables.items()]
        self._write_inventory()
        with self._site.start(
            f"{step.playbook}.yml", *options, *([f"--limit={step.limit}"] if step.limit else [])
        ) as run:
            restored_at = _watch(run, kill)
            status, output = run.wait(MINUTE).rc, run.text()
        if (
            step.playbook == "restore"
            and "PLAY [Stop the control planes]" in output
            and "kube_restore_keep_etcd" not in variables
        ):
            self.ledger.roll_back(self._backups[backup], restored_at)
        for file in sorted(self._machines.path.parent.glob("backups/*.tar")):
            self._backups.setdefault(file, began)

        outcome = None if status == -signal.SIGKILL else _outcome(status, output)
        result = f"exit status {status}" if outcome else f"killed in {re.findall(r'(?m)^TASK .(.*). [*]', output)[-1]}"
        self._report(f"  {step}: {result}, {time.time() - began:.0f} s ({run.log.name})")
        for message in outcome.errors if outcome else ():
            self._report(f"    {message.text}")
        self._follow(step, outcome)
        self._assert_one_etcd_cluster()
        if status == 0 and step.playbook in ("cluster", "upgrade", "restore"):
            assert not self._faults(), f"{step} exited with status 0"
        return outcome

    def _write_inventory(self) -> None:
        inventory, path = self._model.inventory, self._machines.path
        self._site.inventory.path.write_text(
            part_of_inventory(path.read_text(), set(self._machines.hosts), inventory.hosts)
        )
        variables = {**inventory.variables, **self._variables[inventory.version], "kube_backup_keep": 100}
        (path.parent / "group_vars/all/settings.yml").write_text(yaml.safe_dump(variables))

    def _follow(self, step: Run, outcome: Outcome | None) -> None:
        """Keep the candidates that predicted the outcome. If none did, go on, so that the run finds all its faults."""
        runs = [Simulation(one, step) for one in self.candidates]
        fitting = [run.state for run in runs if outcome and _predicts(run.outcome, outcome)]
        if outcome and not fitting:
            expected = {tuple(one.code or one.text for one in run.outcome.errors) for run in runs}
            self.unpredicted.append(f"{step}: {[one.code for one in outcome.errors]} instead of {expected}")
            self._report(f"    not predicted: {self.unpredicted[-1]}")
        anywhere = [*self.candidates, *(state for run in runs for state in (*run.points.values(), run.state))]
        self.candidates = list(dict.fromkeys(fitting or anywhere))

    def _members(self) -> dict[str, etcd.View]:
        """The view of each running machine whose member has a leader, whether or not the inventory lists it."""
        hosts = (host for host in self._machines.etcd_hosts if self._model[host.name].is_up)
        results = {host.name: remote.run(host, etcd.ASK) for host in hosts}
        views = {name: etcd.parse(result.stdout) for name, result in results.items() if result.rc == 0}
        return {name: view for name, view in views.items() if view.leader != "0"}

    def _assert_one_etcd_cluster(self) -> None:
        def leaders() -> list[str]:
            return [name for name, view in self._members().items() if view.leader == view.member]

        # Members are queried in turn, so one round can see both sides of an election.
        assert len(leaders()) < 2 or len(leaders()) < 2, f"{leaders()} each lead an etcd cluster"

    def _faults(self) -> list[str]:
        """What exit status 0 rules out."""
        views, api = self._members(), self.api
        expected = {member.name for view in views.values() for member in view.members}
        expected |= {host.name for host in self._running(self._model.member_role)}
        found = [
            nodes_missing(api.items("/api/v1/nodes"), [host.name for host in self._running("cp", "w")]),
            *(f"the etcd member {name} is down" for name in expected - views.keys()),
            *(f"{name} is lost" for name in self.ledger.lost(api)),
        ]
        return list(filter(None, found))

    def is_lost(self) -> bool:
        return all(one.is_lost for one in self.candidates)

    def problems(self) -> list[str]:
        """As in the model, but observed."""
        model = self._model
        if not all(one.is_up for one in model.listed()):
            return ["a host is down"]
        api = self.api
        nodes = api.items("/api/v1/nodes")
        stored = api.get("/api/v1/namespaces/kube-system/configmaps/kubeadm-config")["data"]["ClusterConfiguration"]
        specs = json.dumps([pod["spec"] for pod in api.items("/api/v1/namespaces/kube-system/pods")])
        versions = {yaml.safe_load(stored)["kubernetesVersion"], *re.findall(r"/kube-[a-z-]+:(v[\d.]+)", specs)}
        versions |= {node["status"]["nodeInfo"]["kubeletVersion"] for node in nodes}
        journals = remote.on_all(
            self._running(), f"ls {paths.ROTATION_JOURNAL} {paths.RESTORE_UNFINISHED} 2>/dev/null; true"
        )
        found = {
            "the Nodes differ from the inventory": len(nodes) != len(model.listed("cp", "w")),
            "etcd lacks a member": len(self._members()) < len(initial(model.layout).members),
            "an operation is unfinished": any(map(str.strip, journals.values())),
            f"versions differ: {versions}": versions != {f"v{model.inventory.version}"},
            "encryption is incomplete": model.inventory.encrypts and "encryption-provider-config" not in stored,
            "the model has work left": all(one.problems() for one in self.candidates) and not self.unpredicted,
        }
        return [*self._faults(), *(problem for problem, is_found in found.items() if is_found)]


def _watch(run: PlaybookRun, kill: Kill | None) -> float:
    """Wait for the run, or kill it. Returns when a restore had replaced the data, or else when the run ended."""
    deadline, kill_at, restored_at, count = time.time() + _RUN_SECONDS, float("inf"), 0.0, 0
    with run.log.open(errors="replace") as log:
        while run.running and time.time() < kill_at:
            assert time.time() < deadline, f"{run.log} has not ended: {run.tail()}"
            for line in log:
                restored_at = restored_at or (time.time() if line.startswith(_RESTORED) else 0.0)
                count += bool(kill and line.startswith(kill.text))
            if kill and count >= kill.count:
                kill_at = min(kill_at, time.time() + kill.seconds)
            time.sleep(0.1)
    run.end(signal.SIGKILL)
    return restored_at or time.time()


def _outcome(status: int, output: str) -> Outcome:
    """A run that only skipped unreachable hosts has status 4."""
    shown = "\n".join(line for line in output.splitlines() if re.match(r"[EW]\d{4} |\[(ERROR|WARNING)\]", line))
    messages = printed.messages(shown)
    warnings = [one for one in reversed(messages) if one.code[0] == "W"]
    has_failed = any(counts["failed"] for counts in parse_recap(output).values())
    if status in (0, 4):
        assert not has_failed, f"a failed run exited with status {status}"
        return Outcome((), warnings)
    errors = [one for one in messages if one.code[0] == "E"]
    assert errors, f"the run failed without an error code: {shown[-2000:]}"
    return Outcome(errors, warnings)


def _predicts(expected: Outcome, observed: Outcome) -> bool:
    """The model may name more errors: its Nodes are NotReady at once. It knows no code for a task that fails."""
    predicted, codes = ({one.code for one in outcome.errors} for outcome in (expected, observed))
    is_task_failure = predicted == {""} and all(code >= "E2000" for code in codes)
    return bool(predicted) == bool(codes) and (codes <= predicted or is_task_failure)
