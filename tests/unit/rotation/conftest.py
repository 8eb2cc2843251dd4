# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A control plane with real keys."""

import base64
import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import secret_encryption
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import proof
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import Host
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.openssl import OpenSsl
from ansible_collections.quorum.kubernetes.tests.unit.rotation.hosts import (
    MANIFEST,
    FakeComponents,
    pems,
)

from tests.support.servers.registry_pki import issue


@pytest.fixture
def host(tmp_path, monkeypatch):
    monkeypatch.setattr(proof, "require_rewritten", lambda *_arguments: None)
    monkeypatch.setattr(proof, "require_space", lambda _disk: None)
    ca, disk = issue("kubernetes"), Disk(str(tmp_path))
    fields = ("certificate-authority-data", "client-certificate-data", "client-key-data")
    embedded = zip(fields, (pems(ca)[0], *pems(issue("admin", ca))))
    files = {
        paths.ADMIN_CONF: "".join(f"  {name}: {base64.b64encode(text.encode()).decode()}\n" for name, text in embedded),
        f"{paths.KUBELET}/pki/kubelet-client-1.pem": "".join(pems(issue("forged-admin", ca))),
        MANIFEST: f"- --cluster-signing-cert-file={paths.CA_CERTIFICATE}\n",
        secret_encryption.PATH: secret_encryption.Config(secret_encryption.new_key(), True).text,
    }
    for name, identity in {"ca": ca, "apiserver": issue("api", ca), "apiserver-kubelet-client": issue("other")}.items():
        files[f"{paths.PKI}/{name}.crt"], files[f"{paths.PKI}/{name}.key"] = pems(identity)
    for path, text in files.items():
        file = Path(disk.path(path))
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o640)
    os.symlink("kubelet-client-1.pem", disk.path(paths.KUBELET_CERTIFICATE))
    return Host(disk, OpenSsl(SubprocessRunner(), disk.path(paths.ROTATION)), FakeComponents())
