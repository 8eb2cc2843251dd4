# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Variable files that apply to no host are found, except those of another cluster in the same directory."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import orphans

RANGE = "kube_pod_subnet: 10.1.0.0/16\n"


def found(folder: Path, source: str = "prod/hosts.ini") -> list[str]:
    """Return the unused files for an inventory with the groups all and workers, and the host w1.example.com."""
    variables = {"ansible_inventory_sources": [str(folder / source)], "playbook_dir": str(folder / "plays")}
    return [one.file for one in orphans.find(variables, ["all", "workers"], ["w1.example.com"])]


def write(folder: Path, files: dict[str, str]) -> None:
    """Write files."""
    for name, text in {"prod/hosts.ini": "[workers]\nw1.example.com\n", **files}.items():
        folder.joinpath(name).parent.mkdir(parents=True, exist_ok=True)
        folder.joinpath(name).write_text(text, encoding="utf-8")


@pytest.mark.parametrize(
    "name",
    [
        "group_vars/k8s_cluster/net/ranges.yml",
        "group_vars/k8s_cluster",
        "group_vars/masters.yaml",
        "host_vars/w2.example.com.yml",
        "host_vars/w2.json",
    ],
)
@pytest.mark.parametrize("place", ["prod", "plays"])
def test_a_file_without_owner_is_found(tmp_path: Path, place: str, name: str) -> None:
    write(tmp_path, {f"{place}/{name}": '{"kube_node_ip": "10.0.0.9"}' if name.endswith("json") else RANGE})
    assert found(tmp_path) == ["/".join(name.split("/")[:2])]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("group_vars/all/cluster.yml", RANGE),
        ("group_vars/workers", RANGE),
        ("host_vars/w1.example.com", RANGE),
        ("host_vars/w1.example.com.yml", RANGE),
        ("group_vars/README.md", RANGE),
        ("group_vars/.web.yml", RANGE),
        ("group_vars/web.yml", "nginx_port: 80\n"),
        ("group_vars/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n3031\n"),
        ("group_vars/web.yml", "kube_pod_subnet: [\n"),
    ],
)
def test_files_with_an_owner_or_without_cluster_variables_are_ignored(tmp_path: Path, name: str, text: str) -> None:
    write(tmp_path, {f"prod/{name}": text})
    assert found(tmp_path) == []


def test_names_of_an_encrypted_value_are_read(tmp_path: Path) -> None:
    write(
        tmp_path, {"prod/group_vars/k8s.yml": "kube_backup_passphrase: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  3031\n"}
    )
    assert found(tmp_path) == ["group_vars/k8s.yml"]


def test_directories_may_be_shared_by_inventories(tmp_path: Path) -> None:
    """By sibling inventories, and by others through symlinks or the playbook's directory."""
    staging = "[staging]\ns1\n"
    write(tmp_path, {"prod/staging.ini": staging, "prod/group_vars/staging.yml": RANGE, "prod/host_vars/s1.yml": RANGE})
    assert found(tmp_path) == []
    write(tmp_path, {"test/hosts.ini": "[test]\nt1\n", "plays/group_vars/test.yml": RANGE, "common/test.yml": RANGE})
    tmp_path.joinpath("prod/group_vars/test.yml").symlink_to(tmp_path / "common/test.yml")
    assert found(tmp_path) == []
    write(tmp_path, {"prod/host_vars/t1.yml": RANGE})
    assert found(tmp_path) == ["host_vars/t1.yml"]


def test_an_inventory_may_be_a_directory_or_a_host_list(tmp_path: Path) -> None:
    write(tmp_path, {"prod/group_vars/k8s.yml": RANGE})
    assert found(tmp_path, "prod") == ["group_vars/k8s.yml"]
    assert found(tmp_path, "w1.example.com,") == []
