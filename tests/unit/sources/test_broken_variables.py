# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Files of variables as editors and web pages leave them: the message names the file, and the line if known."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import (
    broken_variables,
    inventory_yaml,
    manifest_files,
)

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
        (TEXT.replace(NAME, "kube_cluster_name:\u00a0").encode(), 3),
        (TEXT.replace(NAME, "kube_cluster_name:\u3000").encode(), 3),
        (TEXT.replace(NAME, "kube_cluster_name\uff1a").encode(), 3),
        ("kube_version:\u00a01.37.1\n".encode(), 1),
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


@pytest.mark.parametrize("character", ["\u00a0", "\u3000", "\u200b"])
def test_the_character_is_named_on_its_own_line_in_every_kind_of_file(tmp_path: Path, character: str) -> None:
    text = f"---\nkube_version:{character}1.37.1\n\n# a comment\n\nkube_api_port: 6443\n"
    name = f"U+{ord(character):04X}"
    [variables] = broken_variables.find(variables_with(tmp_path, text.encode()), DataLoader())
    [inventory] = inventory_yaml.problems("hosts.yml", text, ())
    assert [(one.line, name in one.message) for one in (variables, inventory)] == [(2, True)] * 2
    assert name in manifest_files.problem(text)
    assert "line 2" in manifest_files.problem(text)


def test_a_no_break_space_in_a_text_is_not_blamed_for_another_error(tmp_path: Path) -> None:
    text = "motd: |\n  Attention\u00a0: prod\nkube_version: 1.37.1\n  kube_api_port: 6443\n"
    [found] = broken_variables.find(variables_with(tmp_path, text.encode()), DataLoader())
    assert (found.line, "U+" in found.message) == (4, False)


@pytest.mark.parametrize("separator", [":", "=", " = "])
@pytest.mark.parametrize("rest", ["", "\n# a comment\n\nkube_api_port: 6443\n"])
def test_a_wrong_separator_is_named_on_its_own_line(tmp_path, separator, rest):
    text = f"---\nkube_version{separator}1.37.1\n{rest}"
    [found] = broken_variables.find(variables_with(tmp_path, text.encode()), DataLoader())
    assert (found.line, "1.37.1" in str(found)) == (2, False)
