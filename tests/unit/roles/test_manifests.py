# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ansible runs the step for kube_manifests with a real plan. Modules are replaced by one that logs its calls."""

import json
import shutil

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.test_patch import ACTION

from tools.collection_link import ROOT

MODULES = ("kube_runtime_classes", "kube_node", "cluster_manifests")


def test_runtime_classes_labels_and_taints_precede_the_manifests(tmp_path):
    collection, log = tmp_path / "ansible_collections/quorum/kubernetes", tmp_path / "calls"
    for role in ("decisions", "handover", "manifests"):
        shutil.copytree(ROOT / "roles" / role, collection / "roles" / role)
    (collection / "plugins/action").mkdir(parents=True)
    for module in MODULES:
        (collection / f"plugins/action/{module}.py").write_text(ACTION)
    plan = world().set("kube_runtimes", {"crun": {}}).plan()
    variables = {"quorum_plan": plan, "log": str(log), "fails": "", "ansible_connection": "local"}
    plays = [
        one for one in load(ROOT / "playbooks/steps/cluster_configure.yml") if one.get("hosts") == "quorum_manifests"
    ]
    done = run_plays(
        plays, {"quorum_manifests": {"hosts": {"cp1": variables}}}, tmp_path, ANSIBLE_COLLECTIONS_PATH=str(tmp_path)
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert [json.loads(line)[0] for line in log.read_text().splitlines()] == [f"cp1 {name}" for name in MODULES]
