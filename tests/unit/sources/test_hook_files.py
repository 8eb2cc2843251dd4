# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which files can be hooks."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import hook_files

from tools.collection_link import ensure_link


@pytest.mark.parametrize(
    ("text", "usable"),
    [("- ping:", True), ("", True), (None, False), ("- [", False), ("a: b", False), ("- hosts: all", False)],
)
def test_only_task_lists_are_usable(tmp_path: Path, text: str | None, usable: bool) -> None:
    path = tmp_path / "hook.yml"
    if text is not None:
        path.write_text(text)
    assert (hook_files.unusable([{"kube_hooks": {"after_join": str(path)}}], DataLoader()) == {}) == usable


UNRESOLVED = {
    "- {absent.tools.info: {}, when: false}": ["absent.tools.info"],
    "- {block: [{ping: }], rescue: [{comand: ls}]}": ["comand"],
    "- {ping: , whne: true}": ["whne"],
    "- import_tasks: other.yml": ["absent.tools.info"],
    "- ansible.builtin.include_tasks: {file: other.yml}": ["absent.tools.info"],
    "- {block: [{include_tasks: other.yml}], when: installed}": [],
    "- {block: [{ping: }], rescue: [{include_tasks: other.yml}]}": [],
    "- include_tasks: recursive.yml": [],
    "- {name: a, ansible.builtin.command: ls, with_items: [], args: {}, async: 1}": [],
    "[{local_action: ping}, {meta: noop}, {host_config: }, {quorum.kubernetes.kube_health: }, {yum: }]": [],
}
# Module names resolve only with Ansible's collection loader, which must not be installed into the test process.
INSPECT = """
import json, sys
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader([sys.argv[1]])
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import hook_files
sources = hook_files.unusable([{"kube_hooks": {"after_join": sys.argv[2:]}}], DataLoader())
print(json.dumps({open(path).read(): source.unresolved for path, source in sources.items()}))
"""


def test_modules_that_ansible_would_not_find(tmp_path: Path) -> None:
    (tmp_path / "other.yml").write_text("- absent.tools.info:")
    (tmp_path / "recursive.yml").write_text("- include_tasks: recursive.yml")
    hooks = {tmp_path / f"{number}.yml": text for number, text in enumerate(UNRESOLVED)}
    for path, text in hooks.items():
        path.write_text(text)
    output = subprocess.check_output([sys.executable, "-c", INSPECT, ensure_link(), *hooks])
    assert json.loads(output) == {text: names for text, names in UNRESOLVED.items() if names}
