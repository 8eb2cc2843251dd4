# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bundles are built with the real tools, from servers on the loopback interface. Only pip needs the network."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.workspace import Workspace

from lab import rpms, system
from tests.bundle import upstream as servers


@pytest.fixture(scope="session", autouse=True)
def _tools():
    needs = {"skopeo": "skopeo", "docker-registry": "docker-registry", "gpg": "gnupg", **rpms.NEEDS}
    if system.missing_packages(system.is_available, needs):  # installing them needs root
        system.ensure(needs)


@pytest.fixture
def upstream(tmp_path):
    with servers.serve(tmp_path / "upstream") as running:
        yield running


@pytest.fixture
def warnings():
    return []


@pytest.fixture
def workspace(tmp_path, warnings):
    return Workspace(tmp_path / "root", tmp_path, print, warnings.append)
