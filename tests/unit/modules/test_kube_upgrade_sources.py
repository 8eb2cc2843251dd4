# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of a route names what a later step cannot download or remove, and leaves no image behind."""

import hashlib
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade_sources
from ansible_collections.quorum.kubernetes.plugins.modules import kube_upgrade_sources
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

STEP = {"version": "1.34.3", "packages": ["kubeadm"], "containerd": ["2.4.*"], "images": [], "etcdutl": "3.6.11"}


class Host:
    """A host with Debian's containerd, and its mirror."""

    def __init__(self, root):
        self.archive = root / "3.6.11.tar.gz"
        self.archive.write_bytes(b"etcd")
        self.packages = {"kubernetes/1.34": {"kubeadm": ["1.34.3-1.1"]}, "containerd": {"containerd.io": ["2.4.3-1"]}}
        self.removal_error = ""

    def offered(self, repository, _names):
        return self.packages.get(repository.uris[0], {})

    def installed(self, names):
        return {name: SimpleNamespace(unpacked=name == "containerd") for name in names}

    def uninstall(self, _names, dry_run):
        assert dry_run
        return self.removal_error

    def obstacles(self):
        repositories = [
            {"name": uri.partition("/")[0], "uris": [uri], "key_url": "", "key_fingerprint": ""}
            for uri in ("kubernetes/{minor}", "containerd")
        ]
        url, digest = f"file://{self.archive.parent}/{{version}}.tar.gz", hashlib.sha256(b"etcd").hexdigest()
        archive = {"url": url, "checksum": f"sha256:{digest}"}
        params = {"steps": [STEP], "repositories": repositories, "etcd_archive": archive, "proxy": {}}
        return [line.partition(":")[0] for line in kube_upgrade_sources.run(params, check_mode=True)["obstacles"]]


@pytest.fixture
def host(tmp_path, monkeypatch):
    made = Host(tmp_path)
    monkeypatch.setattr(kube_upgrade_sources.package_backends, "of_host", lambda *_args, **_options: made)
    monkeypatch.setattr(download, "PAUSES", ())
    return made


def test_a_complete_mirror_has_no_obstacle(host):
    assert host.obstacles() == []


def test_all_obstacles_of_a_step_are_named(host):
    host.packages = {"kubernetes/1.34": {"kubeadm": ["1.34.30-1.1"]}}
    host.removal_error = "docker.io depends on containerd"
    host.archive.unlink()
    assert host.obstacles() == [f"{code} step 1.34.3" for code in ("E2416", "E2416", "E2970", "E2314")]


def test_a_damaged_archive_is_an_obstacle(host):
    host.archive.write_bytes(b"etc")
    assert host.obstacles() == ["E2315 step 1.34.3"]


def test_only_the_images_that_the_plan_added_are_removed(monkeypatch):
    monkeypatch.setattr(upgrade_sources.pulls, "pull_missing", lambda *_args, **_options: [])
    runner = FakeRunner().on("crictl images", Result(0, "in-use\n"))
    runner.on("inspecti pause:new-tag", Result(0, "in-use")).on("inspecti etcd:new", Result(0, "added"))
    assert upgrade_sources.image_errors(runner, "unix:///cri.sock", ["pause:new-tag", "etcd:new"]) == []
    assert runner.calls[-1].argv[-2:] == ["rmi", "added"]
