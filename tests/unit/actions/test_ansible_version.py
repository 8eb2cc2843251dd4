# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An old ansible-core gets one clear line."""

from __future__ import annotations

import subprocess
import sys

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import ansible_version
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT

OLD_ANSIBLE = """
from ansible import release
from ansible.cli import playbook
release.__version__ = "2.18.3"
playbook.main()
"""


def test_the_run_stops_while_the_playbook_is_parsed() -> None:
    argv = [sys.executable, "-c", OLD_ANSIBLE, "-i", "cp1,", "--syntax-check", "playbooks/backup.yml"]
    done = subprocess.run(argv, cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr.splitlines()[-1].startswith("E0922 ansible-core 2.18.3 ")


def test_the_minimum_is_that_of_the_metadata() -> None:
    major, minor = ansible_version.MINIMUM
    assert load(ROOT / "meta/runtime.yml")["requires_ansible"].startswith(f">={major}.{minor}")
