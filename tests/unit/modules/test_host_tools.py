# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_tools: leaving an unmanaged Helm installation unchanged."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.api import tools
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.modules.host_tools import converge
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

HELM = {"tools": ["helm"], "helm_url": "https://example.com/helm.tar.gz", "helm_checksum": f"sha256:{'ab' * 32}"}


def test_unmanaged_helm_is_kept(tmp_path: Path) -> None:
    host = Host(tmp_path).write(tools.LINK, "theirs")
    for params in (HELM, {"tools": []}):
        assert converge(SimpleNamespace(params=params, check_mode=False), host.disk) == {
            "changed": False,
            "theirs": True,
        }
    assert host.disk.read(tools.LINK) == "theirs"


def test_check_mode_predicts_the_changes(tmp_path: Path) -> None:
    found = converge(SimpleNamespace(params=HELM, check_mode=True), Host(tmp_path).disk)
    assert found["changed"] and "+ install /usr/local/bin/helm\n" in found["diff"]["prepared"]
    no_tools = SimpleNamespace(params={"tools": []}, check_mode=True)
    assert converge(no_tools, Host(tmp_path).disk) == {"changed": False, "theirs": False}
    with pytest.raises(QuorumError, match="E2014 missing required arguments: helm_url"):
        converge(SimpleNamespace(params={**HELM, "helm_url": ""}, check_mode=True), Host(tmp_path).disk)
