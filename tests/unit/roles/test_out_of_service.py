# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A control plane is out of service during a change, a renewal or an upgrade, and always returns to service.

Ansible runs the real roles. Fake modules record their calls, and fail on request.
"""

from __future__ import annotations

import shutil
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.test_renewal_rules import DUE, EXPIRED

from tools.collection_link import ROOT

ACTION = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        given = self._task.args
        call = self._task.action.split(".")[-1] + (" " + given["state"] if "state" in given else "")
        with open(task_vars["log"], "a") as log:
            print(call + (" in " + str(given["timeout"]) if given.get("state") == "ready" else ""), file=log)
            if given.get("peers") or given.get("endpoints"):
                print(given.get("healthy", "to"), *given.get("peers", given.get("endpoints")), file=log)
        return {"ready": "down" not in given.get("peers", []), "etcd_endpoints": ["all"], "report": [],
                "changed": True, "failed": call == task_vars["fails"], "msg": "E9999 " + call}
"""
MODULES = (
    "api_server_info",
    "etcd_info",
    "etcd_member",
    "kube_drain",
    "kube_health",
    "kubeadm_certs",
    "kubeadm_config",
    "kubeadm_upgrade",
    "kubelet_checkpoint",
    "load_balancer_server",
    "new_kubelet",
    "unmanaged_pods",
)
BALANCERS = ["lb1", "lb2"]

#: The role and entry point, its variables, and its calls while the host is out of service.
WORK: dict[str, tuple[str, str, dict[str, Any], list[str]]] = {
    "change": (
        "control_plane",
        "change",
        {"control_plane_load_balancers": BALANCERS},
        ["kubeadm_config", "kube_health"],
    ),
    "renewal": (
        "renew_certs",
        "main",
        {"renew_certs_load_balancers": BALANCERS, "__renew_certs_report": DUE},
        ["kubeadm_certs renewed", "kube_health"],
    ),
    "upgrade": (
        "upgrade",
        "control_plane",
        {
            "upgrade_load_balancers": BALANCERS,
            "quorum_host": {"node_name": "cp1"},
            "quorum_plan": {"hosts": {"cp1": {"is_node": True, "node_name": "cp1"}}},
            "__upgrade_plan": {"hosts": {"cp1": {"drain": True}}, "disabled_addons": []},
        },
        ["kubeadm_upgrade", "new_kubelet", "kube_health"],
    ),
}
LEAVE = ["etcd_info", *["load_balancer_server drained"] * 2, "etcd_member follower"]
DRAIN = ["kube_drain admitted", "kube_drain drained"]
BACK = ["load_balancer_server ready in 60"] * 2
BACK_AT_ONCE = ["load_balancer_server ready in 0"] * 2

Run = Callable[..., tuple[list[str], str]]
work = pytest.mark.parametrize("name", WORK)


@pytest.fixture(scope="module")
def collections(tmp_path_factory: pytest.TempPathFactory) -> str:
    """A collections path with the real roles and fake modules."""
    root = tmp_path_factory.mktemp("collections")
    collection = root / "ansible_collections/quorum/kubernetes"
    for role in ("control_plane", "decisions", "hooks", "renew_certs", "rollout", "upgrade"):
        shutil.copytree(ROOT / "roles" / role, collection / "roles" / role)
    (collection / "roles/upgrade/tasks/kubelet.yml").write_text("- quorum.kubernetes.new_kubelet:\n")
    (collection / "plugins" / "action").mkdir(parents=True)
    for directory in ("lookup", "module_utils", "plugin_utils"):
        (collection / "plugins" / directory).symlink_to(ROOT / "plugins" / directory)
    for module in MODULES:
        (collection / "plugins" / "action" / f"{module}.py").write_text(ACTION)
    return str(root)


@pytest.fixture
def run(tmp_path: Path, collections: str) -> Run:
    """Run one of WORK with other variables, or with a call that fails; return the calls and what Ansible printed."""

    def run_it(name: str, fails: str = "", **other: Any) -> tuple[list[str], str]:
        role, entry, variables, _ = WORK[name]
        play = {
            "hosts": "cp1",
            "gather_facts": False,
            "any_errors_fatal": True,
            "serial": 1,
            "vars": {"kube_version": "1.37.1", "upgrade_speaker": "cp1"},
            "tasks": [{"ansible.builtin.import_role": {"name": f"quorum.kubernetes.{role}", "tasks_from": entry}}],
        }
        log = tmp_path / "calls"
        log.write_text("")
        hosts = {"cp1": variables | other, **{balancer: {} for balancer in BALANCERS}}
        inventory = {"all": {"hosts": hosts, "vars": {"ansible_connection": "local", "log": str(log), "fails": fails}}}
        done = run_plays([play], inventory, tmp_path, ANSIBLE_COLLECTIONS_PATH=collections)
        assert bool(done.returncode) is bool(fails), done.stdout + done.stderr
        return log.read_text().split("\n")[:-1], done.stdout

    return run_it


def expected(name: str, between: Sequence[str]) -> list[str]:
    """All expected calls. An upgrade also drains and uncordons the node."""
    if name == "upgrade":
        return [*DRAIN, *LEAVE, *between, "kube_drain schedulable", *BACK]
    return [*LEAVE, *between, *BACK]


@work
def test_it_is_taken_out_of_service_changed_and_returned(run: Run, name: str) -> None:
    calls, told = run(name)
    assert calls == expected(name, WORK[name][3]) + ["kube_drain recovered", "kube_health"] * (name == "upgrade")
    for balancer in BALANCERS:
        assert told.count(f"[cp1 -> {balancer}") == 2


@work
def test_it_returns_to_service_after_a_failure(run: Run, name: str) -> None:
    first, *_ = WORK[name][3]
    calls, told = run(name, fails=first)
    assert calls == expected(name, [first])
    assert f"E9999 {first}" in told


@work
@pytest.mark.parametrize(
    ("fails", "calls"),
    [
        ("etcd_info", LEAVE[:1]),
        ("load_balancer_server drained", LEAVE[:3] + BACK),
        ("etcd_member follower", LEAVE + BACK),
    ],
)
def test_it_is_not_changed_if_it_cannot_be_taken_out_of_service(
    run: Run, name: str, fails: str, calls: list[str]
) -> None:
    seen, told = run(name, fails=fails)
    assert seen == ([*DRAIN, *calls, "kube_drain schedulable", *BACK] if name == "upgrade" else calls)
    *_others, last = (line for line in told.splitlines() if line.startswith("fatal: "))
    assert f"E9999 {fails}" in last


def test_the_virtual_ip_of_a_static_pod_moves_after_the_gates(run: Run) -> None:
    calls, _ = run("renewal", quorum_host={"moves_endpoint": True, "node_name": "cp1"})
    assert calls[:3] == [LEAVE[0], "unmanaged_pods", LEAVE[1]]


def test_nothing_is_awaited_if_certificates_have_expired(run: Run) -> None:
    calls, _ = run("renewal", __renew_certs_report=EXPIRED)
    assert calls == [*["load_balancer_server drained"] * 2, "kubeadm_certs renewed", *BACK_AT_ONCE]


def test_nothing_is_awaited_if_it_cannot_be_taken_out_of_service(run: Run) -> None:
    calls, _ = run("renewal", fails="load_balancer_server drained", __renew_certs_report=EXPIRED)
    assert calls == [*["load_balancer_server drained"] * 2, *BACK_AT_ONCE]


@pytest.mark.parametrize(
    ("name", "other"),
    [
        ("change", {"control_plane_etcd_endpoints": ["https://10.0.0.41:2379"]}),
        ("renewal", {"renew_certs_local_etcd": False}),
        ("upgrade", {"upgrade_local_etcd": False}),
    ],
)
def test_external_etcd_is_not_affected(run: Run, name: str, other: dict[str, Any]) -> None:
    calls, _ = run(name, **other)
    every = expected(name, WORK[name][3]) + ["kube_drain recovered", "kube_health"] * (name == "upgrade")
    assert calls == [call for call in every if not call.startswith("etcd_")]


def plan(**addresses: str) -> dict[str, Any]:
    """A plan with these other control planes, a new one and a worker."""
    hosts = {
        name: {"roles": ["control_plane"], "state": "complete" if address else "unknown", "node_ip": address}
        for name, address in {"cp1": "10.0.0.11", **addresses}.items()
    }
    hosts["cp9"] = {"roles": ["control_plane"], "state": "none", "node_ip": "10.0.0.19"}
    hosts["w1"] = {"roles": ["worker"], "state": "complete", "node_ip": "10.0.0.21"}
    return {"hosts": {name: {**one, "is_node": True, "node_name": name} for name, one in hosts.items()}}


@work
def test_the_last_ready_api_server_is_not_touched(run: Run, name: str) -> None:
    calls, _ = run(name, fails="api_server_info", quorum_plan=plan(cp2="10.0.0.12", cp3=""))
    gate = ["api_server_info", "to 10.0.0.12 cp3"]
    assert calls == ([*DRAIN, *gate, "kube_drain schedulable", *BACK] if name == "upgrade" else gate)


def test_the_only_control_plane_waits_for_no_other(run: Run) -> None:
    assert run("change", quorum_plan=plan())[0] == expected("change", WORK["change"][3])


@pytest.mark.parametrize(("name", "repairs"), [("change", True), ("upgrade", False)])
def test_only_a_change_asks_the_other_etcd_members_for_a_broken_control_plane(
    run: Run, name: str, repairs: bool
) -> None:
    calls, _ = run(name, quorum_plan=plan(cp2="down"))
    assert ("False all" in calls) is repairs


def test_an_interrupted_change_is_resolved_before_the_gates(run: Run) -> None:
    calls, _ = run("change", quorum_plan={"changes": {"cp1": ["unverified"]}})
    assert calls == ["kubeadm_config", *expected("change", WORK["change"][3])]


def test_the_out_of_service_sequence_is_not_duplicated() -> None:
    users = {
        f"{path.parts[-3]}/{path.name}"
        for path in ROOT.glob("roles/*/tasks/*.yml")
        for task in tasks_in(load(path))
        if "quorum.kubernetes.load_balancer_server" in task
    }
    # One that is removed does not come back, and what an interrupted run left out does without leaving.
    # Defragmentation restarts nothing, and must work during the NOSPACE alarm at which leave.yml stops.
    assert users - {"remove_node/main.yml", "defrag/member.yml", "load_balancer/balance.yml"} == {
        "control_plane/leave.yml",
        "control_plane/come_back.yml",
        "maintenance/api_server.yml",  # unlike leave.yml, it must work while the host or a load balancer is down
    }


def test_a_failed_hook_keeps_the_cordon_but_not_the_api_server_out_of_service(run: Run, tmp_path: Path) -> None:
    hook = tmp_path / "hook.yml"
    hook.write_text("- quorum.kubernetes.kubeadm_config: {state: '{{ hooks_point }}'}\n")
    points = ("before_drain", "after_drain", "before_uncordon")
    before, after, last = (f"kubeadm_config {point}" for point in points)
    calls, told = run("upgrade", fails=last, kube_hooks=dict.fromkeys(points, str(hook)))
    assert calls == [before, *DRAIN, after, *LEAVE, *WORK["upgrade"][3], last, *BACK]
    assert "E2810" in told


def test_an_unhealthy_control_plane_stops_the_upgrade_before_kube_proxy_is_advanced(run):
    calls, _ = run("upgrade", fails="kube_health")
    assert calls == expected("upgrade", WORK["upgrade"][3])
