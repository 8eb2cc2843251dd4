# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The benchmark's input for the plain script, and its summary."""

from __future__ import annotations

import json
import os
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest

from bench import builds, unchanged
from bench.builds import (
    BuildError,
    Cost,
    changed_settings,
    flannel_manifest,
    kubeadm_configuration,
    summary,
    write_settings,
)
from tests.support.hosts.inventory import Inventory, parse_inventory
from tests.support.hosts.nodes import ROOT
from tests.support.runs.pace import empty_plays

VARIABLES: dict[str, Any] = {
    "ansible_user": "admin",
    "ansible_ssh_private_key_file": "/keys/it's mine",
    "ansible_ssh_common_args": "-o StrictHostKeyChecking=no",
    "kube_version": "1.37.1",
    "kube_api_vip": "192.0.2.10",
    "kube_package_repository": "http://mirror/v{minor}/deb/",
    "kube_package_key_url": "http://mirror/Release.key",
    "kube_containerd_version": "2.3.*",
    "kube_containerd_repository": {"url": "http://mirror/debian", "suite": "{codename}", "components": ["stable"]},
    "kube_containerd_key_url": "http://mirror/containerd.key",
    "kube_registry_mirrors": {"registry.k8s.io": ["http://mirror:5000"]},
    "kube_kubelet_config": {"failCgroupV1": False},
    "kube_ignore_preflight_errors": ["SystemVerification"],
    "kube_flannel_image": "mirror/flannel:v1",
    "kube_flannel_cni_plugin_image": "mirror/cni:v1",
}
IMAGES = {"control_plane": ["a/kube-apiserver:v1", "a/pause:3.10"], "worker": ["a/pause:3.10"]}


def _inventory() -> Inventory:
    groups = {"load_balancer": ["lb1", "lb2"], "kube_control_plane": ["cp1", "cp2", "cp3"], "kube_node": ["w1"]}
    names = [name for members in groups.values() for name in members]
    hostvars = {name: {**VARIABLES, "ansible_host": f"192.0.2.{n}"} for n, name in enumerate(names, 11)}
    listing = {"_meta": {"hostvars": hostvars}, **{group: {"hosts": members} for group, members in groups.items()}}
    return parse_inventory(Path("inventory.ini"), listing)


def test_settings_round_trip_through_the_shell(tmp_path: Path) -> None:
    settings = write_settings(_inventory(), tmp_path, IMAGES)
    script = (
        f'source {settings}; printf "%s\\n" "${{SSH_ARGS[@]}}" "${{CONTROL_PLANES[*]}}" "$SANDBOX_IMAGE" '
        '"$PACKAGE_REPOSITORY" "$CONTAINERD_REPOSITORY" "${MIRRORS[registry.k8s.io]}"'
    )
    done = subprocess.run(["bash", "-euc", script], capture_output=True, text=True, timeout=10, check=True)
    assert done.stdout.splitlines() == [
        "-o", "StrictHostKeyChecking=no", "-i", "/keys/it's mine", "-l", "admin",
        "192.0.2.13 192.0.2.14 192.0.2.15",
        "a/pause:3.10",
        "http://mirror/v1.37/deb/",
        "http://mirror/debian $VERSION_CODENAME stable",
        "http://mirror:5000",
    ]  # fmt: skip


def test_kubeadm_gets_the_same_settings_as_from_the_collection() -> None:
    init, cluster, kubelet, _proxy = [json.loads(part) for part in kubeadm_configuration(_inventory()).split("\n---\n")]
    assert init["localAPIEndpoint"]["advertiseAddress"] == "192.0.2.13"
    assert cluster["controlPlaneEndpoint"] == "192.0.2.10:6443"
    assert cluster["kubernetesVersion"] == "v1.37.1"
    assert kubelet["failCgroupV1"] is False


def test_every_placeholder_in_the_flannel_manifest_is_filled() -> None:
    text = flannel_manifest(_inventory())
    assert "@" not in text.partition("---")[2]
    assert "mirror/flannel:v1" in text


def test_script_has_valid_syntax() -> None:
    subprocess.run(["bash", "-n", str(ROOT / "bench" / "administrator.sh")], timeout=10, check=True)


def test_summary_shows_medians() -> None:
    counted = {"round_trips": {"cp1": 20, "w1": 12}, "controller_cpu_seconds_per_host": 3.5, "changed": {"cp1": 0}}
    built = [Cost(seconds, counted) for seconds in (90, 120, 100)]
    lines = summary(built, [Cost(15, counted)], [Cost(seconds) for seconds in (100, 80, 90)], [Cost(7)], [Cost(9)])
    assert lines[0] == "build: cluster.yml 100 s, plain script 90 s, ratio 1.11 (medians of 3 pairs)"
    assert "20 round trips on the busiest host, 3.50 CPU-seconds" in lines[1]
    assert lines[2].endswith("0 changes")
    assert lines[3].endswith("do nothing: 7.0 s")
    assert lines[4].endswith("the lock: 9.0 s")


def test_ansible_alone_calls_each_host_as_often_as_the_run_did():
    plays = empty_plays({"cp1": 3, "w1": 2})
    assert [play["hosts"] for play in plays] == [["cp1", "w1"], ["cp1", "w1"], ["cp1"]]


def test_each_run_adds_one_setting_and_control_planes_share_its_extra_time(monkeypatch, tmp_path):
    given = []

    def run(_inventory, _folder, _name, variables):
        given.append(list(json.loads(variables.partition("=")[2])))
        return Cost(70, {"changed": {"cp1": 2, "cp2": 1, "cp3": 1}})

    monkeypatch.setattr(builds, "by_playbook", run)
    lines = list(changed_settings(_inventory(), tmp_path, Cost(10)))
    assert given == [["kube_cluster_configuration"], ["kube_cluster_configuration", "kube_apiserver_extra_args"]]
    assert lines[0] == "a new argument of etcd: 20 s a control plane, 70 s for the whole run"


def test_a_setting_that_changed_nothing_gives_no_figure(monkeypatch, tmp_path):
    monkeypatch.setattr(builds, "by_playbook", lambda *_all: Cost(11, {"changed": {"cp1": 1, "cp2": 0}}))
    with pytest.raises(BuildError, match="did not change every control plane"):
        list(changed_settings(_inventory(), tmp_path, Cost(10)))


def test_each_target_is_judged_by_the_median_ratio_of_pairs() -> None:
    playbooks = [Cost(seconds, cpu_seconds=110) for seconds in (88, 90, 132)]
    scripts = [Cost(seconds, cpu_seconds=100) for seconds in (80, 100, 120)]
    lines = builds.target_lines(playbooks, scripts, [Cost(10)], [Cost(4)])
    assert [line.partition(": ")[2] for line in lines] == [
        "2.50, target at most 2.5: met",
        "1.10, target at most 1.2: met",
        "1.10, target at most 1.0: not met",
    ]


def test_each_pair_has_its_own_ratios() -> None:
    playbooks = [Cost(94, cpu_seconds=150), Cost(162, cpu_seconds=160), Cost(104, cpu_seconds=170)]
    lines = builds.pair_lines(playbooks, [Cost(100, cpu_seconds=cpu) for cpu in (100, 200, 125)])
    ratios = [re.findall(r"ratio ([\d.]+)", line) for line in lines]
    assert ratios == [["0.94", "1.50"], ["1.62", "0.80"], ["1.04", "1.36"], ["1.28"]]
    assert "cluster.yml 160, plain script 125" in lines[-1]


def test_cpu_seconds_are_the_machines_work_during_the_run_without_idle_and_stolen_time(monkeypatch, tmp_path):
    stat = tmp_path / "stat"
    stat.write_text("cpu  100 0 100 5000 10 0 0 7 50 0\ncpu0 1 2 3 4 5 6 7 8 9 10\n")
    monkeypatch.setattr(builds, "PROC_STAT", stat)
    monkeypatch.setattr(builds, "write_settings", lambda *_all: stat)
    monkeypatch.setattr(builds, "ROOT", tmp_path)
    (tmp_path / "bench").mkdir()
    (tmp_path / "bench" / "administrator.sh").write_text('echo "cpu  500 100 300 9000 900 40 60 700 250 0" >"$1"')
    assert builds.by_script(_inventory(), tmp_path, "script", {}).cpu_seconds == 800 / os.sysconf("SC_CLK_TCK")


def test_an_earlier_commit_is_compared_only_on_runs_without_changes():
    pairs = [(Cost(6), Cost(10)), (Cost(16), Cost(20)), (Cost(9), Cost(10))]
    assert unchanged.summary("abc", pairs)[-1].endswith("0.80, target at most 1.1: met")
    with pytest.raises(BuildError, match="has changed"):
        unchanged.summary("abc", [*pairs, (Cost(6), Cost(60, {"changed": {"cp1": 1}}))])
