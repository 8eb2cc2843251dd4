# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer of external etcd, with real members and openssl."""

from __future__ import annotations

import shutil
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal_etcd
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.external_etcd import CertificateSpec, Pki

from tests.etcd.cluster import RealEtcd, free_port

RUNNER = SubprocessRunner()
PKI = renewal_etcd.PKI


def host(etcd: RealEtcd, root: Path, name: str) -> Disk:
    """A host with a client certificate of two days, which is due."""
    disk = Disk(str(root))
    Path(disk.path(PKI)).mkdir(parents=True)
    shutil.copy(etcd.credentials.ca, disk.path(PKI))
    pki = Pki(RUNNER, disk.path(PKI))
    Path(pki.path(f"{name}.key")).write_text(pki.new_key())
    request = pki.request(CertificateSpec(name, name, (), ("client",)))
    Path(pki.path(f"{name}.crt")).write_text(Pki(RUNNER, str(etcd.directory)).sign(request, ["client"], [], 2))
    return disk


def days_left(disk: Disk, name: str) -> int:
    return round((x509.not_after(disk.read(f"{PKI}/{name}.crt")) - time.time()) / 86400)


def test_members_renew_their_own_certificates_and_those_of_control_planes(
    etcd: RealEtcd, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    url = etcd.nodes["a"].client_url
    monkeypatch.setattr(renewal_etcd, "etcd_client_url", lambda _address: url)
    member, server = host(etcd, tmp_path / "member", "client"), host(etcd, tmp_path / "server", "apiserver")
    flags = f"servers=https://127.0.0.1:{free_port()},{url} cafile=ca keyfile=key certfile={PKI}/apiserver.crt"
    manifest = Path(server.path(paths.API_SERVER_MANIFEST))
    manifest.parent.mkdir(parents=True)
    manifest.write_text("".join(f"- --etcd-{flag}\n" for flag in flags.split()))
    store = renewal_etcd.Store(etcd.gateway, [url])
    # Neither is a client certificate of this CA.
    invalid = {f"{renewal_etcd.PREFIX}cp1": "text", f"{renewal_etcd.PREFIX}ca": member.read(renewal_etcd.CA)}
    for key, value in invalid.items():
        store.write(key, value)

    def run(disk: Disk) -> list[str]:
        return renewal_etcd.Job(RUNNER, disk, 90).run("cp1")

    assert run(member) == []  # without the CA key
    shutil.copy(etcd.directory / "ca.key", member.path(PKI))
    run(member)
    assert (days_left(member, "client"), store.read("/", "0")) == (7, invalid)
    for disk in (server, member):
        run(disk)
        assert days_left(server, "apiserver") == 2
    run(server)
    assert days_left(server, "apiserver") == 7
    spec = CertificateSpec("apiserver", "apiserver", (), ("client",))
    assert Pki(RUNNER, server.path(PKI)).renewal_reason(spec, 3) == ""
    assert (run(server), run(member), list(store.read("/", "0"))) == ([], [], [f"{renewal_etcd.PREFIX}ca"])
