# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_tools: each kind of release, and unmanaged installations."""

from __future__ import annotations

import hashlib
import os
import tarfile
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import tools
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.modules.host_tools import converge
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

HELM = {"tools": ["helm"], "helm_url": "https://example.com/helm.tar.gz", "helm_checksum": f"sha256:{'ab' * 32}"}


def test_unmanaged_helm_is_kept(tmp_path: Path) -> None:
    host = Host(tmp_path).write(tools.LINKS["helm"], "theirs")
    for params in (HELM, {"tools": []}):
        assert converge(SimpleNamespace(params=params, check_mode=False), host.disk) == {
            "changed": False,
            "theirs": True,
            "unmanaged": ["helm"],
        }
    assert host.disk.read(tools.LINKS["helm"]) == "theirs"


def test_check_mode_predicts_the_changes(tmp_path: Path) -> None:
    found = converge(SimpleNamespace(params=HELM, check_mode=True), Host(tmp_path).disk)
    assert found["changed"] and "+ install /usr/local/bin/helm\n" in found["diff"]["prepared"]
    no_tools = SimpleNamespace(params={"tools": []}, check_mode=True)
    assert converge(no_tools, Host(tmp_path).disk) == {"changed": False, "theirs": False, "unmanaged": []}
    with pytest.raises(QuorumError, match="E2014 missing required arguments: helm_url"):
        converge(SimpleNamespace(params={**HELM, "helm_url": ""}, check_mode=True), Host(tmp_path).disk)


def test_tools_are_verified_and_installed_or_removed_individually(tmp_path: Path) -> None:
    host, binary, archive = Host(tmp_path / "host").write(tools.LINKS["helm"]), tmp_path / "tool", tmp_path / "all.tgz"
    binary.write_text("program")
    with tarfile.open(archive, "w:gz") as tar:
        for name in ("kustomize", "etcd-v3.7.0/etcdctl"):
            tar.add(binary, name)
    params = {"tools": list(tools.LINKS), "etcd_version": "3.7.0"}
    for name, path in (("kompose", binary), ("kustomize", archive), ("etcd", archive)):
        params[f"{name}_url"] = path.as_uri()
        params[f"{name}_checksum"] = f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}"

    def changes(**options: object) -> object:
        return converge(SimpleNamespace(params={**params, **options}, check_mode=False), host.disk)["changed"]

    assert changes()
    with pytest.raises(QuorumError, match="E2752"):
        changes(kompose_checksum=HELM["helm_checksum"])
    assert not changes()
    for name in ("kompose", "kustomize", "etcdctl"):
        assert os.access(host.disk.path(os.readlink(host.disk.path(tools.LINKS[name]))), os.X_OK)
    assert not tools.has_member_wrapper(host.disk)
    assert changes(tools=["etcdctl"], etcd_url="") and tools.has_member_wrapper(host.disk)
    assert changes(tools=[]) and host.files() == {tools.LINKS["helm"]}
