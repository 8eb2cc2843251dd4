# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host has no bytecode cache for modules, so each task compiles everything that its module imports."""

from __future__ import annotations

import ast
import shutil
import subprocess
import sys
from pathlib import Path
from types import ModuleType

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import scheduled_snapshot
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import zipapp
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal_job

from tools.collection_link import ROOT, ensure_link

PLUGINS = "ansible_collections.quorum.kubernetes.plugins"
#: How many files of module_utils a module may import before it starts.
BUDGETS = {"kubeadm_info": 105, "host_setup": 48, "kubeadm_init": 52, "kubeadm_join": 73, "kube_apply": 40}


@pytest.mark.parametrize("module", BUDGETS)
def test_a_module_imports_within_its_budget(module: str, tmp_path: Path) -> None:
    code = f"import sys; sys.path.insert(0, sys.argv[1]); import {PLUGINS}.modules.{module}; print(*sys.modules)"
    argv = [sys.executable, "-c", code, str(ensure_link())]
    loaded = subprocess.run(argv, cwd=tmp_path, capture_output=True, text=True, check=True).stdout.split()
    files = [name for name in loaded if "." in name.partition(f"{PLUGINS}.module_utils.")[2]]
    assert 0 < len(files) <= BUDGETS[module]
    assert "ansible.module_utils.urls" not in loaded


@pytest.mark.parametrize("program", [scheduled_snapshot, renewal_job])
def test_timer_programs_contain_what_their_functions_import(program: ModuleType, tmp_path: Path) -> None:
    deferred = [
        f"__package__ = {name.rpartition('.')[0]!r}; {ast.unparse(node)}"
        for name, source in zipapp.sources(program).items()
        for function in ast.walk(ast.parse(source))
        if isinstance(function, ast.FunctionDef)
        for node in ast.walk(function)
        if isinstance(node, ast.ImportFrom)
    ]
    assert deferred
    (tmp_path / "program.pyz").write_bytes(zipapp.build(program))
    code = "\n".join(["import sys; sys.path.insert(0, 'program.pyz')", *deferred])
    subprocess.run([sys.executable, "-I", "-S", "-c", code], cwd=tmp_path, check=True)


def test_a_payload_is_compiled_once_and_keeps_its_source(tmp_path):
    shutil.copytree(ROOT / "plugins/module_utils", tmp_path / "utils", ignore=shutil.ignore_patterns("__pycache__"))
    (tmp_path / "utils/__init__.py").touch()
    payload = shutil.make_archive(str(tmp_path / "payload"), "zip", tmp_path, "utils")
    code = f"""
import inspect, sys
sys.path.insert(0, {payload!r})
import utils._core
sys.addaudithook(lambda event, args: event == "compile" and print(args[1]))
from utils._host import timers
assert timers.__file__ == timers.install.__code__.co_filename
assert inspect.getsource(timers) == open("utils/_host/timers.py").read()
"""
    compiled = subprocess.check_output([sys.executable, "-I", "-c", code], cwd=tmp_path, text=True).splitlines()
    for name in ("_host/__init__.py", "_host/timers.py", "_core/runner.py"):
        assert compiled.count(f"{payload}/utils/{name}") == 1
