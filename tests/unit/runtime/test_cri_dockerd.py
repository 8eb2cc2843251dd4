"""cri-dockerd is verified before it is installed, and an existing unit keeps its flags."""

import hashlib
import io
import tarfile

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import cri_dockerd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


def offer(monkeypatch, member="cri-dockerd/cri-dockerd"):
    """Make every download return an archive with this member. Returns its digest."""
    stream, info = io.BytesIO(), tarfile.TarInfo(member)
    info.size = 3
    with tarfile.open(fileobj=stream, mode="w:gz") as tar:
        tar.addfile(info, io.BytesIO(b"ELF"))
    monkeypatch.setattr(download, "download", lambda _url: stream.getvalue())
    return hashlib.sha256(stream.getvalue()).hexdigest()


@pytest.mark.parametrize(("member", "expected"), [("cri-dockerd/cri-dockerd", "0" * 64), ("README", "")])
def test_a_wrong_archive_installs_nothing(tmp_path, monkeypatch, member, expected):
    host, digest = Host(tmp_path), offer(monkeypatch, member)
    with pytest.raises(QuorumError, match="E2930"):
        cri_dockerd.install(host.disk, "archive", expected or digest)
    assert host.files() == set()


def test_an_unmanaged_unit_keeps_its_effective_flags(tmp_path):
    host = Host(tmp_path)
    host.write("/lib/systemd/system/cri-docker.service", "[Service]\nExecStart=/usr/bin/cri-dockerd --old\n")
    override = "ExecStart=\nExecStart=/bin/x --a fd:// \\\n# --b \\\n  --pod-infra-container-image=old\n"
    host.write(f"{cri_dockerd.UNIT}.d/override.conf", override)
    files = cri_dockerd.unit_files(host.disk, "abc", "new")
    assert list(files) == [cri_dockerd.DROP_IN]
    flags = files[cri_dockerd.DROP_IN].splitlines()[-1].split()[3:]
    assert flags == ["--a", "fd://", "--pod-infra-container-image=old", "--pod-infra-container-image=new"]
    host.write(cri_dockerd.DROP_IN, files[cri_dockerd.DROP_IN])
    assert cri_dockerd.unit_files(host.disk, "abc", "new") == files


def test_no_second_service_is_installed(tmp_path):
    host = Host(tmp_path)
    host.write("/etc/systemd/system/cri-dockerd.service", "[Service]\n")
    with pytest.raises(QuorumError, match="E2933"):
        cri_dockerd.unit_files(host.disk, "abc", "pause")
