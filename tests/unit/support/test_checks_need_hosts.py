# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""No cluster test passes, or is skipped, without reachable hosts."""

from __future__ import annotations

import subprocess
import sys
import xml.etree.ElementTree as ET
from pathlib import Path

import pytest

from tests.support.hosts.nodes import ROOT

EMPTY = "[kube_control_plane]\n[kube_node]\n"
FOLDERS = sorted(folder.name for folder in (ROOT / "tests/clusters").iterdir() if any(folder.rglob("test_*.py")))
UNREACHABLE = "[kube_control_plane]\ncp1 ansible_host=127.0.0.1 ansible_port=1\n[kube_node]\ncp1\n"


@pytest.mark.parametrize("text", [EMPTY, UNREACHABLE, None], ids=["empty", "unreachable", "missing"])
def test_every_cluster_test_fails_without_reachable_hosts(tmp_path: Path, text: str | None) -> None:
    inventory, report = tmp_path / "inventory.ini", tmp_path / "report.xml"
    if text is not None:
        inventory.write_text(text, encoding="utf-8")
    command = [sys.executable, "-m", "pytest", "tests/clusters", "-q", "--tb=native", "-p", "no:cacheprovider"]
    command += [f"--junit-xml={report}", f"--ansible-inventory={inventory}"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == pytest.ExitCode.TESTS_FAILED, done.stdout  # a collection error has another status
    cases = list(ET.parse(report).getroot().iter("testcase"))
    assert sorted({case.attrib["classname"].split(".")[2] for case in cases}) == FOLDERS
    assert [case.attrib for case in cases if case.find("error") is None and case.find("failure") is None] == []
