# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan that upgrade.yml prints, and the order of a control plane's tasks."""

from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


def test_the_plan_names_the_pending_containerd_swaps():
    kinds = {"cp1": "done", "w1": "worker", "w2": "worker"}
    given = {"__upgrade_plan": {"lines": [], "hosts": {name: {"kind": kinds[name]} for name in kinds}}, "hostvars": {}}
    plan = {"hosts": {name: {"adopts_runtime": name != "w2"} for name in kinds}}
    (line,) = render("upgrade", "__upgrade_lines", quorum_plan=plan, **given)
    assert line.startswith("w1: the unmanaged containerd is replaced")
    assert render("upgrade", "__upgrade_lines", **given) == []  # the role also works without a plan


def test_a_control_plane_is_drained_before_anything_restarts_its_kubelet():
    tasks = list(tasks_in(load(ROOT / "roles/upgrade/tasks/control_plane.yml")))
    drain = next(one for one in tasks if one.get("ansible.builtin.import_role", {}).get("tasks_from") == "drain")
    kubeadm = next(one for one in tasks if "quorum.kubernetes.kubeadm_upgrade" in one)
    assert tasks.index(drain) < tasks.index(kubeadm)
