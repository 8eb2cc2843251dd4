# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What kubeadm generates is no manual change. Any other flag or mount is, and the printed inventory keeps it."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import config_facts, drift, manual_changes
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import cluster_documents
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration, Running
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, read_yaml

# The settings in the manifests of `kubeadm init phase ... --dry-run` 1.37.3, for three ClusterConfigurations.
GENERATED = json.loads(Path(__file__).with_name("generated_by_kubeadm.json").read_text())
STORED = Configuration(GENERATED["stacked"]["cluster"])
API = "kube-apiserver"
ENCRYPTION = [
    "--encryption-provider-config=/etc/kubernetes/enc/enc.yaml",
    "mount /etc/kubernetes/enc at /etc/kubernetes/enc read-only",
]


def edited(name: str, *added: str, without: str = "") -> Running:
    """The generated manifests, of which one has more settings, and none that contains `without`."""
    components = GENERATED["stacked"]["components"]
    generated_settings = [one for one in components[name] if not without or without not in one]
    return Running({**components, name: [*generated_settings, *added]})


@pytest.mark.parametrize("case", GENERATED)
def test_what_kubeadm_generates_is_not_manual(case: str) -> None:
    running, stored = Running(GENERATED[case]["components"]), Configuration(GENERATED[case]["cluster"])
    assert manual_changes.find(running, stored) == {}
    assert manual_changes.moved_data(running, stored) is None


def test_a_joined_member_and_the_manifests_of_an_older_kubeadm_are_not_manual() -> None:
    joined = [
        "--initial-cluster=a=b,c=d",
        "--initial-cluster-state=existing",
        "--experimental-initial-corrupt-check=true",
    ]
    assert manual_changes.find(edited("etcd", *joined, without="initial-cluster"), STORED) == {}
    flex = "/usr/libexec/kubernetes/kubelet-plugins/volume/exec"
    assert manual_changes.find(edited("kube-controller-manager", f"mount {flex} at {flex}"), STORED) == {}


@pytest.mark.parametrize("name", drift.COMPONENTS)
def test_another_value_of_any_flag_is_manual_unless_it_identifies_the_host(name: str) -> None:
    flags = [one for one in GENERATED["stacked"]["components"][name] if drift.flag_name(one)]
    unnoticed = {
        drift.flag_name(one) for one in flags if name not in manual_changes.find(edited(name, f"{one}0"), STORED)
    }
    assert unnoticed <= {"advertise-address", "secure-port", "name", "initial-cluster"}


@pytest.mark.parametrize(
    ("name", "added"),
    [
        (API, ENCRYPTION),
        (API, ["--service-account-issuer=https://login.example.com"]),
        (API, ["--anonymous-auth"]),
        ("kube-scheduler", ["-v=4", "--bind-address=::"]),
        ("etcd", ["--listen-metrics-urls=http://[::]:2381"]),
    ],
)
@pytest.mark.parametrize("cluster", [{}, {"apiServer": {"extraArgs": [{"name": "v", "value": "2"}]}}])
def test_the_printed_lines_keep_a_manual_change_and_what_the_inventory_has(name, added, cluster) -> None:
    running = edited(name, *added)
    manual = manual_changes.find(running, STORED)
    assert manual == {name: added}
    variables = {"kube_apiserver_extra_args": [{"name": "v", "value": "2"}], "kube_cluster_configuration": cluster}
    variables |= yaml.safe_load("\n".join(manual_changes.inventory_lines(manual, running, variables)))
    settings = {key.removeprefix("kube_"): value for key, value in variables.items()}
    wanted = drift.desired_configuration(cluster_documents({"version": "1.37.3", **settings}))
    assert manual_changes.find(running, STORED, wanted) == {}
    assert "--v=2" in drift.component_settings(wanted.cluster, API)


def test_a_repeated_flag_keeps_kubeadms_value_too() -> None:
    running = edited(API, "--enable-admission-plugins=AlwaysPullImages")
    (line,) = manual_changes.inventory_lines(manual_changes.find(running, STORED), running, {})
    values = [one["value"] for one in yaml.safe_load(line)["kube_apiserver_extra_args"]]
    assert values == ["NodeRestriction", "AlwaysPullImages"]


def test_what_the_collection_applied_is_removed_and_not_manual() -> None:
    running = replace(edited(API, "--event-ttl=2h"), applied={API: ["--event-ttl=2h"]})
    assert manual_changes.find(running, STORED) == {}
    assert drift.host_changes(running, STORED, STORED) == {API: ["- --event-ttl=2h"]}


@pytest.mark.parametrize(
    ("added", "without", "actual"),
    [
        (["mount /new at /var/lib/etcd"], "at /var/lib/etcd", "/new"),
        (["--data-dir=/new", "mount /new at /new"], "/var/lib/etcd", "/new"),
        (["--data-dir=/var/lib/etcd/new"], "--data-dir", "/var/lib/etcd/new"),
        (["--wal-dir=/wal", "mount /fast at /wal"], "", "/fast"),
    ],
)
def test_moved_data_is_found_and_never_overwritten(added: list[str], without: str, actual: str) -> None:
    running = edited("etcd", *added, without=without)
    moved = manual_changes.moved_data(running, STORED)
    assert moved and moved.actual == actual
    assert manual_changes.host_changes(running, STORED, STORED, overwrite=True) == {}
    assert manual_changes.moved_data(replace(running, patched={"etcd": added}), STORED) is None


def test_other_manual_changes_of_etcd_move_no_data() -> None:
    assert manual_changes.moved_data(edited("etcd", "--log-level=warn", "mount /a at /a"), STORED) is None


def test_flags_are_read_in_every_form() -> None:
    container = {"command": ["etcd", "--name", "a", "--debug"], "args": ["--v=2"]}
    assert drift.pod_settings({"spec": {"containers": [container]}}) == ["--name=a", "--debug", "--v=2"]


def test_settings_that_a_patch_names_are_known(tmp_path: Path) -> None:
    container = {
        "command": ["etcd", "--a=1", "--b=1", "--c=1", "--d=1"],
        "volumeMounts": [{"name": "x", "mountPath": "/x"}, {"name": "y", "mountPath": "/y"}],
    }
    volumes = [{"name": "x", "hostPath": {"path": "/srv/x"}}, {"name": "y", "hostPath": {"path": "/y"}}]
    host = Host(tmp_path).write(
        data_guard.MANIFEST, yaml.safe_dump({"spec": {"containers": [container], "volumes": volumes}})
    )
    host.write(paths.KUBELET_CONFIG, "a: 1\n").write(f"{data_guard.PATCHES}/kube-scheduler.yaml", "- --d=1\n")
    host.write(f"{data_guard.PATCHES}/etcd+json.json", '[{"value": "--a=1"}, {"value": "--b=10"}]')
    host.write(f"{data_guard.PATCHES}/etcd1.yaml", "# --c=1\npath: /srv/x\nmountPath: /y\n")
    running = config_facts.running(Kubectl(FakeRunner().on("patch --local", read_yaml)), host.disk)
    assert running.patched == {"etcd": ["--a=1", "mount /srv/x at /x"]}
