# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What kube_runtimes becomes in containerd and in the cluster."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world

LABEL = "runtime.quorum.kubernetes/crun"


def test_the_tables_of_containerd():
    kata = {"type": "io.containerd.kata.v2", "binary": "/opt/shim", "options": {"ConfigPath": "/opt/kata.toml"}}
    assert world().set("kube_runtimes", {"crun": None, "kata": kata}).plan()["hosts"]["w1"]["runtimes"] == {
        "crun": {"runtime_type": "io.containerd.runc.v2", "options": {"BinaryName": "crun", "SystemdCgroup": True}},
        "kata": {"runtime_type": kata["type"], "runtime_path": "/opt/shim", "options": kata["options"]},
    }


def test_classes_and_labels_change_only_when_they_differ():
    def steps():
        plan = made.plan()
        labels = {node["name"]: node["labels"] for node in plan["left_to_hand_over"]["nodes"] if node["labels"]}
        return plan["runtime_classes"], labels

    made = deployed().set("kube_runtimes", {"crun": {}}, "w1")
    assert steps() == (["crun"], {"w1": {LABEL: "true"}})
    for cluster in clusters(made):
        cluster["runtime_classes"] = {"crun": "current"}
        next(node for node in cluster["nodes"] if node["name"] == "w1")["labels"] = {LABEL: "true"}
    assert steps() == (None, {})
    made.unset("kube_runtimes", "w1")
    assert steps() == ([], {"w1": {LABEL: None}})
