# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A bad kubelet is rolled back and stops the upgrade. Ansible runs the real roles with fake modules."""

import re
import shutil

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

ACTION = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        args = self._task.args
        versions = list(args.get("node_versions", {}).values())
        packages = [one for one in args.get("packages", {}).get("packages", []) if one["name"] == "kubelet"]
        words = [self._task.action.split(".")[-1], args.get("state"), *versions]
        words += [one["version"] + " downgrade" * one["allow_downgrade"] for one in packages]
        if not self._task.check_mode:
            with open(task_vars["log"], "a") as log:
                print(*filter(None, words), file=log)
        if set(versions) & set(task_vars["bad"]):
            return {"failed": True, "msg": "E2211 no heartbeat. Fix: inspect it."}
        return {"missing": [], "log": "unknown flag", **task_vars["saved"]}
"""
MODULES = ("host_setup", "kube_drain", "kube_health", "kube_lock", "kubeadm_upgrade", "kubelet_checkpoint", "restart")
FORWARD = ["host_setup 1.37.3-*", "restart restarted", "kube_health 1.37.3"]
BACK = ["host_setup 1.36.3-* downgrade", "kubelet_checkpoint restored", "kube_health 1.36.3"]
END = ["kubelet_checkpoint absent", "kube_drain schedulable"]
FAILED = ["kubelet_checkpoint failed", END[1]]


@pytest.fixture
def upgrade(tmp_path):
    """Upgrade two nodes. Returns the calls from the first package on, and the errors."""
    collection = tmp_path / "ansible_collections/quorum/kubernetes"
    for role in ("decisions", "hooks", "kube_packages", "rollout", "upgrade"):
        shutil.copytree(ROOT / "roles" / role, collection / "roles" / role)
    kubelet = "roles/upgrade/tasks/kubelet.yml"
    files = {
        kubelet: (ROOT / kubelet)
        .read_text()
        .replace("quorum.kubernetes.builtin_systemd_service", "quorum.kubernetes.restart"),
        "roles/container_runtime/tasks/main.yml": "[]",
        **{f"roles/control_plane/tasks/{name}.yml": "[]" for name in ("leave", "come_back")},
        **{f"plugins/action/{name}.py": ACTION for name in (*MODULES, "container_images")},
    }
    for name, text in files.items():
        (collection / name).parent.mkdir(parents=True, exist_ok=True)
        (collection / name).write_text(text)
    for directory in ("lookup", "module_utils", "plugin_utils"):
        (collection / "plugins" / directory).symlink_to(ROOT / "plugins" / directory)

    def run(kind, bad, entry="", **more):
        role = {"name": "quorum.kubernetes.upgrade", "tasks_from": "main" if kind == "worker" else entry or kind}
        play = {"hosts": "all", "gather_facts": False, "serial": 1, "any_errors_fatal": kind != "worker"}
        steps = {name: {"kind": kind, "drain": False} for name in ("a", "b")}
        variables = {
            "ansible_connection": "local",
            "kube_version": "1.37.3",
            "kube_drain_policy": "continue",
            "__upgrade_plan": {"hosts": steps, "disabled_addons": []},
            "log": str(tmp_path / "calls"),
            "bad": bad,
            "saved": {"previous_kubelet": "1.36.3"},
        }
        hosts = {name: {"is_node": True, "node_name": name, "kubeadm_version": ""} for name in steps}
        variables["quorum_plan"] = {"hosts": hosts, "first_control_plane": "a"} | more.pop("quorum_plan", {})
        inventory = {"all": {"hosts": dict.fromkeys(steps), "vars": variables | more}}
        plays = [{**play, "tasks": [{"ansible.builtin.import_role": role}]}]
        done = run_plays(plays, inventory, tmp_path, ANSIBLE_COLLECTIONS_PATH=str(tmp_path))
        assert bool(done.returncode) is bool(bad), done.stdout + done.stderr
        calls = (tmp_path / "calls").read_text().split("kubeadm_upgrade\n", 1)[-1].splitlines()
        return [call for call in calls if call != "kube_health"], re.findall("^fatal: .*", done.stdout, re.MULTILINE)

    return run


@pytest.mark.parametrize("kind", ["control_plane", "worker"])
def test_the_first_node_is_rolled_back_with_one_error(upgrade, kind):
    calls, (error,) = upgrade(kind, ["1.37.3"])
    assert re.search("E2566 .* on a: no heartbeat. .*unknown flag.*1.36.3", error)
    assert calls == FORWARD + BACK + FAILED


def test_a_broken_kubelet_of_an_interrupted_run_is_rolled_back_before_any_gate(upgrade):
    saved = {"previous_kubelet": "1.36.3", "kubelet_is_broken": True}
    calls, (error,) = upgrade("control_plane", ["1.37.3"], entry="recover", saved=saved)
    assert "E2566" in error
    assert calls == FORWARD + BACK + FAILED


def test_a_failed_rollback_keeps_the_cordon_and_the_checkpoint(upgrade):
    calls, errors = upgrade("worker", ["1.37.3", "1.36.3"])
    assert "E2567" in errors[-1]
    assert calls == FORWARD + BACK


def test_without_a_checkpoint_the_health_check_fails(upgrade):
    calls, (error,) = upgrade("control_plane", ["1.37.3"], saved={})
    assert "E2211" in error
    assert calls == [*FORWARD, END[1]]


@pytest.mark.parametrize(("kind", "discards"), [("done", 2), ("control_plane", 0)])
def test_abandoning_an_upgrade_removes_the_record_of_its_failure(upgrade, kind, discards):
    calls, _errors = upgrade(kind, [], entry="fetch", quorum_runtime={"socket": ""}, __upgrade_pulls_alone=False)
    assert calls.count(END[0]) == discards


def test_a_downgrade_may_install_older_packages(upgrade):
    calls, _errors = upgrade("control_plane", [], quorum_plan={"upgrade": {"action": "downgrade"}})
    node = ["host_setup 1.37.3-* downgrade", *FORWARD[1:], *END]
    assert calls == [*node, "kubeadm_upgrade", *node]
