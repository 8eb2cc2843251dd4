# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Files of variables as editors and web pages leave them: the message names the file, and the line if known."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import broken_variables

TEXT = "kube_version: 1.37.1\n# Büro\nkube_cluster_name: prod\nkube_api_port: 6443\n"
NAME = "kube_cluster_name: "


def variables_with(folder: Path, content: bytes) -> dict[str, object]:
    (folder / "group_vars").mkdir()
    (folder / "group_vars" / "all.yml").write_bytes(content)
    return {"playbook_dir": str(folder), "groups": {"all": []}}


@pytest.mark.parametrize(
    ("content", "line"),
    [
        (TEXT.encode("cp1252"), 0),
        (TEXT.encode("utf-16"), 0),
        (TEXT.encode("utf-16-le"), 0),
        (TEXT.replace(NAME, "kube_cluster_name:\u00a0").encode(), 4),
        (TEXT.replace(NAME, "kube_cluster_name:\u3000").encode(), 4),
        (TEXT.replace(NAME, "kube_cluster_name\uff1a").encode(), 4),
        ("kube_version:\u00a01.37.1\n".encode(), 0),
    ],
)
def test_the_file_is_named(tmp_path: Path, content: bytes, line: int) -> None:
    [found] = broken_variables.find(variables_with(tmp_path, content), DataLoader())
    assert (found.file, found.line) == ("group_vars/all.yml", line)
    assert found.code == "E0118"


def test_no_break_spaces_as_indentation_are_found_although_yaml_reads_them(tmp_path: Path) -> None:
    variables = variables_with(tmp_path, "motd: Salut\u00a0!\nkube_kubelet_config:\n\u00a0\u00a0maxPods: 9\n".encode())
    assert list(broken_variables.find(variables, DataLoader())) == []
    assert [(one.line, one.is_fatal) for one in broken_variables.invisible_characters(variables, DataLoader())] == [
        (3, False)
    ]
