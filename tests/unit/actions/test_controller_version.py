# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An old Python or ansible-core gets one line with a command, whichever part of the collection it loads first."""

import ast
import re
import subprocess
import sys

import pytest
from ansible_collections.quorum.kubernetes import plugins
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools import venv
from tools.collection_link import ROOT

OLD = {
    "ansible-core 2.21.7 on": "release.__version__ = '2.21.7'",
    "on Python 3.14 is": "sys.version_info = (3, 14, 8, 'final', 0)",
}
OWN_PLAYBOOK = "- hosts: all\n  tasks:\n    - quorum.kubernetes.etcd_info:\n"


@pytest.mark.parametrize("observed", OLD)
@pytest.mark.parametrize("is_own", [False, True])
def test_the_run_stops_while_the_playbook_is_parsed(observed, is_own, tmp_path):
    own = tmp_path / "site.yml"
    own.write_text(OWN_PLAYBOOK)
    script = f"import sys; from ansible import release; from ansible.cli import playbook; {OLD[observed]}"
    argv = [sys.executable, "-c", f"{script}; playbook.main()", "-i", "cp1,", "--syntax-check"]
    argv.append(own if is_own else "playbooks/backup.yml")
    done = subprocess.run(argv, cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert re.fullmatch(f"E0922 .*{observed} .* Fix: run python{venv.PYTHON} -m venv .*", done.stderr.splitlines()[-1])


@pytest.mark.parametrize("name", ["plugins/__init__.py", "tools/venv.py", "tools/collection_link.py"])
def test_an_old_python_can_parse_what_refuses_it(name):
    assert ast.parse((ROOT / name).read_bytes(), feature_version=(3, 7)).body


def test_the_minimum_is_that_of_the_metadata():
    assert load(ROOT / "meta/runtime.yml")["requires_ansible"].startswith(">={}.{}.".format(*plugins.ANSIBLE))
    assert "{}.{}".format(*plugins.PYTHON) == venv.PYTHON


@pytest.mark.parametrize("name", ["README.md", "docs/controller.md", "docs/offline.md", "plugins/__init__.py"])
def test_every_pip_command_installs_what_the_requirements_allow(name):
    text = (ROOT / name).read_text().replace("{ansible}", "{}.{}".format(*plugins.ANSIBLE))
    asked = set(re.findall(r"(?:ansible-core|cryptography)[<>=~][^\s'`]+", text))
    assert len(asked) == 2
    assert asked <= set((ROOT / "requirements.txt").read_text().split())
