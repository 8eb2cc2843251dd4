"""Settings that Ansible ignores are reported, unless the host gets them anyway."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible import context
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import inventory_sources
from ansible_collections.quorum.kubernetes.tests.unit.sources.test_inventory_sources import GOOD, lines, read

RANGE = "kube_pod_subnet: 10.1.0.0/16\n"


@pytest.mark.parametrize(
    ("name", "said"),
    [
        (
            "group_vars/all.txt",
            "group_vars/all.yml.",
        ),
        ("group_vars/all/cluster.yml.txt", "group_vars/all/cluster.yml."),
        ("group_vars/all/more.d/cluster.yml", "group_vars/all/cluster.yml."),
        ("group_vars/kube_node.ini", "group_vars/kube_node.yml."),
        ("host_vars/w1.conf", "host_vars/w1.yml."),
        ("group_vars", "group_vars/all.yml."),
    ],
)
def test_a_file_with_a_name_that_ansible_does_not_read(tmp_path: Path, name: str, said: str) -> None:
    found = lines(tmp_path, {"inventory.ini": GOOD, name: RANGE})
    assert len(found) == 1
    assert found[0].startswith(f"E0916 {name}: sets kube_pod_subnet")
    assert said in found[0]


def test_a_file_next_to_a_directory_of_the_same_name(tmp_path: Path) -> None:
    files = {"inventory.ini": GOOD, "group_vars/all.yml": RANGE, "group_vars/all/cluster.yml": "kube_version: 1.37.1\n"}
    [found] = lines(tmp_path, files)
    assert found.endswith(" group_vars/all/all.yml.")


def test_a_file_below_the_named_directory(tmp_path: Path) -> None:
    [found] = lines(tmp_path, {"inv/prod/hosts": GOOD, "inv/prod/group_vars/all.yml": RANGE})
    assert found.startswith("E0916 inv/prod/group_vars/all.yml: sets kube_pod_subnet")
    assert f"{tmp_path}/inv/prod with -i" in found
    assert lines(tmp_path, {"inv/prod/hosts": GOOD}, "inv/prod") == []


@pytest.mark.parametrize(("folder", "right"), [("groups_vars", "group_vars"), ("host-var", "host_vars")])
def test_a_directory_with_a_misspelled_name(tmp_path: Path, folder: str, right: str) -> None:
    owner = "kube_node" if right == "group_vars" else "w1"
    [found] = lines(tmp_path, {"inventory.ini": GOOD, f"{folder}/{owner}.yml": RANGE})
    assert found.startswith(f"E0916 {folder}/{owner}.yml: sets kube_pod_subnet")
    assert found.endswith(f"{folder} to {right}.")


@pytest.mark.parametrize(
    "name",
    [
        "group_vars/all/more/cluster.json",
        "group_vars/all/cluster.yml.bak",
        "group_vars/all/cluster.yml~",
        "group_vars/all/.cluster.yml.swp",
        "group_vars/databases.txt",
        "host_vars/w2.txt",
    ],
)
def test_loaded_files_backup_copies_and_files_without_hosts_are_ignored(tmp_path: Path, name: str) -> None:
    assert lines(tmp_path, {"inventory.ini": GOOD, name: RANGE.replace("subnet: ", "subnet:   ")}) == []


def test_a_setting_that_the_host_gets_anyway(tmp_path: Path) -> None:
    files = {"inventory.ini": GOOD, "group_vars/all/cluster.yml": RANGE, "group_vars/all/notes.txt": RANGE}
    assert lines(tmp_path, files) == []


def test_variables_one_directory_above_the_inventory(tmp_path: Path) -> None:
    files = {"inv/hosts.ini": GOOD, "group_vars/all/cluster.yml": "kube_version: 1.37.1\n"}
    for named in ("inv", "inv/hosts.ini"):
        [found] = lines(tmp_path, files, named)
        assert found.startswith("E0916 group_vars/all/cluster.yml: sets kube_version")
        assert found.endswith(f" {tmp_path}/inv.")
    (tmp_path / "group_vars").rename(tmp_path / "inv/group_vars")
    assert lines(tmp_path, {}, "inv") == []


def test_variables_above_the_inventory_that_are_for_others(tmp_path: Path) -> None:
    own = {"inv/hosts.ini": GOOD, "inv/group_vars/all.yml": "kube_version: 1.37.1\n"}
    assert lines(tmp_path, {**own, "group_vars/all.yml": f"kube_version: 1.36.3\n{RANGE}"}) == []
    assert lines(tmp_path, {}, "inv", "localhost,") == []
    assert lines(tmp_path, {}, "cp1,w1") == []


@pytest.mark.parametrize(
    ("files", "is_reported"),
    [
        ({"group_vars/all.yml": RANGE}, True),
        ({"group_vars/kube_node/a.json": '{"kube_audit": true}'}, True),
        ({"host_vars/w1.yml": RANGE}, True),
        ({"group_vars/all.yml": RANGE, "inv/group_vars/all.yml": "kube_pod_subnet: 10.2.0.0/16"}, True),
        ({"group_vars/all.yml": RANGE, "inv/group_vars/all.yml": RANGE}, False),
        ({"group_vars/kube_node.yml": RANGE, "inv/host_vars/w1.yml": "kube_pod_subnet: 10.2.0.0/16"}, False),
        ({"group_vars/all.yml": "kube_own_variables: [kube_of_mine]\nkube_of_mine: 1"}, False),
        ({"group_vars/web.yml": RANGE}, False),
        ({"group_vars/all.yml": "$ANSIBLE_VAULT;1.1;AES256\n00"}, False),
    ],
)
def test_settings_next_to_a_wrapper_playbook(
    files: dict[str, str], is_reported: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    task_vars = read(tmp_path, {"inv/hosts": f"{GOOD}[web]\nweb1\n", "site.yml": "", **files})
    monkeypatch.setattr(context, "CLIARGS", {"args": ["site.yml"]})
    found = inventory_sources.unread(task_vars, task_vars["hostvars"]._loader)
    expected = [("E0916", next(iter(files)), False)] if is_reported else []
    assert [(one.code, one.file, one.is_fatal) for one in found] == expected
