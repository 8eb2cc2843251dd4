# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The containerd version that patch.yml chooses."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import updates
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_manager import Apt
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT


def node() -> FakeRunner:
    """A host with containerd 2.3.7, and a kubelet that is not held."""
    runner = FakeRunner().on("dpkg-query", Result(0, "containerd.io\thi \t2.3.7-1\nkubelet\tii \t1.37.1-1.1\n"))
    return runner.on("apt-cache", Result(0, "     2.4.3-1 500\n     2.3.9-1 500\n     2.3.8-1 500\n *** 2.3.7-1 500\n"))


@pytest.mark.parametrize(("pattern", "version"), [("2.3.*", "2.3.9-1"), ("2.3.7*", "2.3.7-1"), ("2.4.*", "2.4.3-1")])
def test_the_newest_match_is_chosen(pattern: str, version: str) -> None:
    assert updates.runtime_target(Apt(node(), True, 0, 0), pattern).new == version


@pytest.mark.parametrize("pattern", ["2.2.*", "2.5.*"])
def test_a_downgrade_or_a_missing_version_is_refused(pattern: str) -> None:
    with pytest.raises(QuorumError, match="E2802"):
        updates.runtime_target(Apt(node(), True, 0, 0), pattern)


def test_the_held_packages_are_those_of_the_role() -> None:
    assert list(updates.HELD) == load(ROOT / "roles/kube_packages/vars/main.yml")["__kube_packages_held"]
