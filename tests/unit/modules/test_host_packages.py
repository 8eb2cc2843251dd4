# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_packages: its removal options and its earlier name."""

import subprocess
import sys
from dataclasses import fields

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import PackageToRemove
from ansible_collections.quorum.kubernetes.plugins.modules import host_packages

from tools.collection_link import ROOT


def test_removal_options_match_the_class_fields():
    documented = yaml.safe_load(host_packages.DOCUMENTATION)["options"]["absent"]["suboptions"]
    names = {option.get("aliases", [name])[0] for name, option in documented.items()}
    assert names == {field.name for field in fields(PackageToRemove)}


def test_ansible_runs_the_module_under_its_earlier_name():
    """Only the module's own argument spec can give this error, and it needs no package manager."""
    argv = [sys.executable, "-m", "ansible", "adhoc", "localhost", "--check", "-m", "quorum.kubernetes.apt_packages"]
    argv += ["-a", '{"absent": [{"name": "kubeadm"}]}']
    done = subprocess.run(argv, cwd=ROOT, input="", capture_output=True, text=True, check=False)
    assert "proof, repository found in absent" in done.stdout, done.stderr
