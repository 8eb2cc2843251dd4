# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deliveries from real bundle files to a temporary root directory. apt is real, and only simulates."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_sandbox, package_backends
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import bundle_inbox, download
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.bundle_store import Store
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.modules import host_bundle, host_reset, host_setup
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import manifest, upload, writer
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.reader import Bundle
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

needs_apt = pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")


def sha(text):
    return hashlib.sha256(text.encode()).hexdigest()


def control(name, version, *fields):
    lines = [f"Package: {name}", f"Version: {version}", "Architecture: all", "Maintainer: x", "Description: x", *fields]
    return "\n".join(lines) + "\n"


def make_bundle(directory, version, files=(), packages=(), images=(), **more):
    """Files are their contents, packages the arguments of `control`, and images pairs of name and content."""
    root, index = directory / "staging", "packages/debian-12-amd64/Packages"
    contents, debs = {manifest.file_path(sha(text)): text for text in files} | {index: ""}, []
    for package in packages:
        text = "=".join(package[:2])
        path = f"packages/pool/{sha(text)}/a.deb"
        contents[path] = text
        contents[index] += control(*package, f"Filename: {path}", f"Size: {len(text)}", f"SHA256: {sha(text)}") + "\n"
        debs.append(manifest.File(*package[:2], "", path))
    contents |= {manifest.blob_path(f"sha256:{sha(text)}"): text for _name, text in images}
    oci = tuple(manifest.Image(name, f"sha256:{sha(text)}", "", {"amd64": ()}) for name, text in images)
    for path, text in contents.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(text)
    listed = tuple(manifest.File(text, "", "", manifest.file_path(sha(text))) for text in files)
    systems = (manifest.System("debian", "12", "amd64", tuple(debs), (index,)),)
    archive = directory / f"{version}.tar"
    writer.pack(
        root, manifest.Manifest(1, "1.1.0", version, systems, oci, listed, (), writer.members(root), **more), archive
    )
    return Bundle(str(archive))


class Host:
    def __init__(self, root):
        self.root, self.kernel, self.runner = root, KernelView(str(root)), SubprocessRunner()
        self.store, self.sent = Store(self.kernel.disk), []

    def has_installed(self, *packages):
        (self.root / "status").write_text("\n".join(control(*one, "Status: install ok installed") for one in packages))

    def deliver(self, bundle, files=(), packages=(), check=False, send=shutil.copyfile, **overrides):
        needs = {
            **{key: [] for key in ("running", "packages", "optional_packages", "images")},
            "path": bundle.path,
            "scope": "everything",
            "required": True,
            "in_service": False,
            "kubernetes": bundle.manifest.kubernetes,
            "files": {sha(text): text for text in files},
        }
        params = {
            "needs": needs | overrides,
            "packages": [Package(*text.split("="))._asdict() for text in packages],
            "offer": json.dumps(upload.offer(bundle, "debian-12-amd64")),
            "uploader": os.getuid(),
        }
        self.sent = []
        result = host_bundle.run(params, check, self.runner, self.kernel)
        if not (request := result.get("upload")):
            return result
        for name, source in upload.pieces(bundle, request["blobs"], request["pieces"], str(self.root)):
            send(source, f"{request['directory']}/{name}")
            self.sent.append(Path(source).read_text())
        return host_bundle.run(params, check, self.runner, self.kernel)

    def set_up(self, names, check_mode):
        params = {"packages": {"packages": [{"name": name} for name in names]}, "configurations": [], "proxy": {}}
        return host_setup.set_up(params, check_mode, self.runner, self.kernel, None)

    def blobs(self):
        return {Path(self.store.path(name)).read_text() for name in self.store.disk.names(paths.BUNDLE_BLOBS)}

    def manager(self, check_mode):
        return package_backends.of_host(self.runner, self.kernel, check_mode, 0)


@pytest.fixture
def host(tmp_path, monkeypatch):
    (tmp_path / "apt.conf").write_text(f'Dir::State "{tmp_path}"; Dir::State::status "{tmp_path}/status";\n')
    (tmp_path / "status").touch()
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    monkeypatch.setenv("DPKG_ADMINDIR", str(tmp_path))
    monkeypatch.setattr(bundle_inbox, "PIECE", 4)
    return Host(tmp_path)


@pytest.fixture
def bundle(tmp_path):
    packages = [("kubelet", "1.37.1-1", "Depends: libc (>= 2), tool"), ("libc", "3"), ("tool", "1:1~a"), ("other", "1")]
    return make_bundle(tmp_path, "1.37.1", ["etcd archive", "chart", "unneeded"], packages)


def test_a_host_gets_only_what_it_needs_and_lacks(host, bundle):
    assert host.deliver(bundle, ["chart"], check=True)["changed"]
    assert not host.store.disk.exists(paths.BUNDLE_STORE)
    host.deliver(bundle, ["chart"])
    host.deliver(bundle, ["chart", "etcd archive"])
    assert ("".join(host.sent), host.blobs()) == ("etcd archive", {"chart", "etcd archive"})
    assert (host.deliver(bundle, ["chart", "etcd archive"])["changed"], host.sent) == (False, [])


def test_an_interrupted_transfer_resumes(host, bundle):
    def break_off(source, target):
        shutil.copyfile(source, target)
        if host.sent:
            os.truncate(target, 1)
            raise ConnectionError

    with pytest.raises(ConnectionError):
        host.deliver(bundle, ["etcd archive"], send=break_off)
    host.deliver(bundle, ["etcd archive"])
    assert (host.sent, host.blobs()) == ([" arc", "hive"], {"etcd archive"})


def test_damage_in_transit_is_refused_and_damage_on_the_host_is_repaired(host, bundle):
    with pytest.raises(QuorumError, match="E2458"):
        host.deliver(bundle, ["unneeded"], send=lambda _source, target: Path(target).write_text("xxxx"))
    assert not host.store.disk.exists(paths.BUNDLE_CATALOG)
    host.deliver(bundle, ["chart"])
    Path(host.store.path(sha("chart"))).write_text("charm")
    host.deliver(bundle, ["chart"])
    assert host.blobs() == {"chart"}


def test_one_error_lists_all_problems_before_any_change(host, bundle, monkeypatch):
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=1 << 20))
    with pytest.raises(QuorumError, match=r"E2456 .* kubelet=1.38.*, haproxy, a.io/b:1, helm; .* 1 MiB are free"):
        host.deliver(bundle, ["helm", "chart"], ["kubelet=1.38.*", "haproxy"], images=["a.io/b:1"])
    with pytest.raises(QuorumError, match="E2457"):
        host.deliver(bundle, ["chart"])
    assert not host.deliver(bundle, ["chart"], required=False)["changed"]
    assert not host.store.disk.exists(paths.BUNDLE_STORE)


def test_an_unwritable_store_does_not_stop_a_recovery(host, bundle):
    (host.root / paths.BUNDLE_STORE[1:]).mkdir(parents=True)
    (host.root / paths.BUNDLE_BLOBS[1:]).touch()
    with pytest.raises(QuorumError, match="E2458"):
        host.deliver(bundle, ["chart"])
    assert not host.deliver(bundle, ["chart"], required=False)["changed"]


def test_a_recovery_takes_what_there_is(host, bundle):
    host.deliver(bundle, ["helm", "chart"], required=False)
    assert host.blobs() == {"chart"}


@pytest.mark.parametrize(("running", "kept"), [([], {"2", "3b", "3c"}), (["1"], {"1", "2", "3b", "3c"})])
def test_the_previous_bundle_and_version_stay_and_older_ones_go(host, tmp_path, running, kept):
    for name in ("1", "2", "3a", "3b", "3c"):
        newest = make_bundle(tmp_path, name[0], [name])
        host.deliver(newest, [name], running=running)
    assert host.blobs() == kept
    assert host.deliver(newest, ["2"], kubernetes="2")["transferred"] == 0  # a rollback


@needs_apt
@pytest.mark.parametrize(("libc", "more"), [("2", set()), ("1", {"libc=3"})])
def test_apt_selects_the_dependencies_that_the_host_lacks(host, bundle, libc, more):
    host.has_installed(("libc", libc))
    host.deliver(bundle, packages=["kubelet=1.37.1-*"], optional_packages=["chrony"])
    assert host.blobs() == {"kubelet=1.37.1-1", "tool=1:1~a", *more}


@needs_apt
@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize("has_iptables", [False, True])
def test_a_bundle_without_iptables_installs_and_operates_a_node(host, bundle, has_iptables, check_mode):
    host.deliver(bundle, packages=["kubelet=1.37.1-*", "iptables"])
    assert "kubelet=1.37.1-1" in host.blobs()
    host.has_installed(("kubelet", "1.37.1-1"), *([("iptables", "1.8")] if has_iptables else []))
    result = host.set_up(["kubelet", "iptables"], check_mode)
    assert (result.get("msg"), result["changes"]) == (None, [])
    assert [warning[:5] for warning in result["warnings"]] == ([] if has_iptables else ["W2461"])


@needs_apt
def test_a_later_bundle_brings_iptables(host, bundle, tmp_path):
    host.deliver(bundle, packages=["iptables"])
    host.deliver(make_bundle(tmp_path, "1.37.2", packages=[("iptables", "1.8")]), packages=["iptables"])
    result = host.set_up(["iptables"], check_mode=True)
    assert (host.blobs(), result["changes"], result["warnings"]) == ({"iptables=1.8"}, ["install iptables"], [])


@needs_apt
def test_a_conflict_with_an_installed_package_names_it(host, bundle):
    host.has_installed(("libc", "1"), ("libc-dev", "1", "Depends: libc (= 1)"))
    with pytest.raises(QuorumError, match=r"E2456 .*libc-dev"):
        host.deliver(bundle, packages=["kubelet"], check=True)


@needs_apt
def test_patching_gets_updates_and_installed_packages_outlive_their_bundle(host, tmp_path):
    host.has_installed(("libc", "1"), ("containerd.io", "2.4.1"))
    newer = make_bundle(tmp_path, "1", packages=[("libc", "2"), ("containerd.io", "2.4.2"), ("other", "1")])
    host.deliver(newer, packages=["containerd.io=2.4.*", "other"], scope="updates")
    assert [update.name for update in host.manager(True).updates()] == ["containerd.io", "libc"]
    host.has_installed(("libc", "1"), ("containerd.io", "2.4.2"))
    for version in "23":
        host.deliver(make_bundle(tmp_path, version))
    assert host.blobs() == {"containerd.io=2.4.2"}


@needs_apt
@pytest.mark.parametrize("later_sources", ["", "deb [trusted=yes] copy:{}/absent ./"], ids=["none", "unreachable"])
def test_patching_also_uses_the_sites_repositories_while_they_work(host, bundle, tmp_path, monkeypatch, later_sources):
    def plan(check_mode):
        manager = host.manager(check_mode)
        with manager.refreshed():
            return [update.name for update in manager.updates()], [warning[:5] for warning in manager.warnings]

    def install():
        manager = host.manager(True)
        manager.install_updates()
        return {change.split()[1] for change in manager.changes}

    monkeypatch.setattr(apt_sandbox, "INDEXES", str(tmp_path / "lists"))
    with (tmp_path / "apt.conf").open("a") as settings:
        settings.writelines(f'Dir::{name} "{tmp_path}";\n' for name in ("Etc", "Cache", "Log"))
    (tmp_path / "Packages").write_text(control("kernel", "2", "Filename: a.deb", "Size: 1"))
    (tmp_path / "sources.list").write_text(f"deb [trusted=yes] copy:{tmp_path} ./")
    host.has_installed(("libc", "1"), ("kernel", "1"))
    host.deliver(bundle, scope="updates")
    assert plan(True) == plan(False) == (["kernel", "libc"], [])
    assert install() == {"kernel", "libc"}
    (tmp_path / "sources.list").write_text(later_sources.format(tmp_path))
    assert plan(False) == (["libc"], ["W2460"])
    assert install() == {"libc"}


def test_a_reset_removes_pinned_images_without_crictl_and_catalog(host, bundle):
    host.deliver(bundle, ["chart"])
    host.store.disk.remove(paths.BUNDLE_CATALOG)
    (host.root / "var/lib/containerd/content").mkdir(parents=True)
    runner = FakeRunner().on("ctr", Result(0, "REF\na type sha256:1 quorum.kubernetes/bundle=true\nb type sha256:2 -"))
    host_reset.run(runner, host.store.disk, False)
    assert list(runner.calls[-1].argv[-3:]) == ["remove", "--sync", "a"]


def test_a_later_run_uses_the_store_until_a_reset(host, bundle, tmp_path, monkeypatch):
    host.runner = FakeRunner().on("dpkg-query")
    host.deliver(bundle, ["chart"])
    monkeypatch.setattr(download, "BUNDLE_BLOBS", host.store.disk.path(paths.BUNDLE_BLOBS))
    download.fetch_verified("", sha("chart"), str(tmp_path / "copy"), setting="", unreachable="", mismatch="")
    assert (tmp_path / "copy").read_text() == "chart"
    with pytest.raises(QuorumError, match=r"E2459 .*haproxy"):
        host.manager(False).reconcile([], [Package("haproxy")], [])
    runs = [host_reset.run(host.runner, host.store.disk, check) for check in (True, False, False)]
    assert [run["changed"] for run in runs] == [True, True, False]
    assert not host.store.disk.exists(paths.BUNDLE_STORE)


def test_dnf_takes_the_distributions_packages_from_its_repositories(host, bundle, tmp_path):
    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/os-release").write_text("ID=rocky\n")
    host.runner = FakeRunner().on("rpm", Result(1, "package x is not installed")).on("dnf")
    host.runner.on("dnf repoquery", Result(0, "haproxy\t3-1\n"))
    host.deliver(bundle, packages=["kubelet=1.37.1-*", "haproxy"])
    host.manager(False).reconcile([], [Package("kubelet", "1.37.1-*"), Package("haproxy")], [])
    (install,) = [call.argv for call in host.runner.calls if "install" in call.argv]
    assert {f"{sha('kubelet=1.37.1-1')}.rpm", "haproxy-3-1"} <= set(map(os.path.basename, install))


@needs_apt
def test_node_packages_that_are_already_installed_are_stored_for_a_rollback(host, bundle):
    """A reset removes the store, but not the packages."""
    host.has_installed(("kubelet", "1.37.1-1"), ("other", "1"))
    host.deliver(bundle, packages=["kubelet=1.37.1-*", "other"])
    assert host.blobs() == {"kubelet=1.37.1-1"}
    assert not host.deliver(bundle, packages=["kubelet=1.37.1-*", "other"])["changed"]


@needs_apt
def test_rebuilt_bundles_do_not_displace_the_previous_kubelet(host, tmp_path):
    for name in ("1a", "1b", "2a", "2b", "2c"):
        host.deliver(make_bundle(tmp_path, name[0], [name], [("kubelet", name[0])]), packages=[f"kubelet={name[0]}"])
        host.has_installed(("kubelet", name[0]))
    assert host.blobs() == {"kubelet=1", "kubelet=2"}


def test_a_partial_delivery_keeps_the_image_of_a_tag_that_has_moved(host, tmp_path):
    for version in "12":
        newest = make_bundle(tmp_path, version, images=[("a.io/b:stable", version)])
        host.deliver(newest, images=["a.io/b:stable"], kubernetes="1")
    assert host.blobs() == {"2"}
    assert not host.deliver(newest, images=["a.io/b:stable"], kubernetes="1")["changed"]
