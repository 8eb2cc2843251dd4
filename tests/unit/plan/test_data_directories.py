# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A node keeps its data directories, and its services wait for their disks."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.disks import CONTAINERD, KUBELET, space, unmounted
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

ROOT_DISK = space("w1", "/", 40000, device=1)
SAME_DISK = (ROOT_DISK, *(space("w1", path, 40000, device=1) for path in (KUBELET, CONTAINERD)))
OWN_DISK = space("w1", CONTAINERD, 40000, device=2, real_path="/data/100% c")
MOVED_KUBELET = fact("w1", "configuration", "kubelet_flags", ["--node-ip=10.0.0.21", "--root-dir=/data/k"])


def in_role(expression, made, **given):
    return render("container_runtime", expression, quorum_plan=made.plan(), inventory_hostname="w1", **given)


def required_mounts(made):
    files = made.plan()["hosts"]["w1"]["mount_guards"]
    return {file["path"].split("/")[4]: file["content"].splitlines()[-1] for file in files}


def test_the_services_of_a_new_node_wait_for_their_disks():
    assert required_mounts(world()) == {
        "kubelet.service.d": f'RequiresMountsFor="{KUBELET}" "{CONTAINERD}"',
        "containerd.service.d": f'RequiresMountsFor="{CONTAINERD}"',
    }


def test_a_running_node_with_a_data_disk_gets_the_drop_ins_without_a_restart():
    made = changed(deployed, *SAME_DISK, OWN_DISK)
    assert required_mounts(made)["containerd.service.d"] == 'RequiresMountsFor="/data/100%% c"'
    guards = {file["path"] for file in made.plan()["hosts"]["w1"]["mount_guards"]}
    assert len(guards) == 2
    services = in_role("__container_runtime_settings.services", made)
    assert guards.isdisjoint(path for service in services for path in service.get("restart_on", ()))


def test_a_running_node_with_one_disk_is_not_changed():
    assert required_mounts(changed(deployed, *SAME_DISK)) == {}


def test_a_node_that_runs_without_its_disk_can_still_restart_its_services():
    assert required_mounts(changed(deployed, *SAME_DISK, OWN_DISK, unmounted(KUBELET))) == {}


@pytest.mark.parametrize(("config", "root"), [({}, "/data/c"), ({"root": "/new"}, "/new")])
def test_containerd_keeps_its_directories_unless_the_inventory_sets_others(config, root):
    made = changed(deployed, fact("w1", "theirs", "containerd_directories", {"root": "/data/c", "state": "/data/s"}))
    written = in_role("__container_runtime_config", made, kube_containerd_config=config)
    assert (written["root"], written["state"]) == (root, "/data/s")


def test_a_root_from_the_inventory_does_not_reorder_the_file():
    config = {"oom_score": -999, "root": "/data/c"}
    made = changed(deployed, fact("w1", "theirs", "containerd_directories", {"root": "/data/c"}))
    files = [in_role("__container_runtime_config", one, kube_containerd_config=config) for one in (made, deployed())]
    assert list(files[0]) == list(files[1])


def test_the_kubelet_keeps_its_root_directory():
    made = changed(deployed, MOVED_KUBELET, fact("w1", "theirs", "managed", False))
    plan = made.plan()
    assert (plan["changes"], made.check().errors) == ({}, ())
    assert plan["hosts"]["w1"]["added_kubelet_args"] == [{"name": "root-dir", "value": "/data/k"}]


def test_the_inventory_can_move_the_kubelet():
    flags = value("kube_kubelet_extra_args", [{"name": "root-dir", "value": "/new"}], "w1")
    plan = changed(deployed, MOVED_KUBELET, flags).plan()
    assert (list(plan["changes"]), plan["hosts"]["w1"]["added_kubelet_args"]) == (["w1"], [])


@pytest.mark.parametrize(
    ("given", "paths"),
    [
        ({"kube_containerd_config": {"root": "/c", "state": "/s"}}, ["/c", "/s"]),
        ({"kube_kubelet_extra_args": [{"name": "v", "value": "2"}, {"name": "root-dir", "value": "/k"}]}, ["/k"]),
        ({"kube_containerd_config": None, "kube_kubelet_extra_args": 3}, []),
        ({"kube_containerd_config": {"root": 1}, "kube_kubelet_extra_args": ["root-dir", {"name": "root-dir"}]}, []),
    ],
)
def test_the_directories_of_the_inventory_are_measured(given, paths):
    assert render("preflight", "__quorum_data_directories", **given) == paths
