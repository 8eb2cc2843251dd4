# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The parts of a build that need no other program. tests/bundle has those with skopeo, apt, rpm and pip."""

import time
from compression import zstd
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import (
    build,
    controller,
    files,
    rpms,
    systems,
    workspace,
)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

from tools.collection_link import ROOT


def test_the_default_systems_are_all_supported_ones_of_the_family():
    default = systems.parse([], "debian")
    assert {"debian-12-amd64", "ubuntu-24.04-amd64"} < {system.name for system in default}
    assert all(systems.codename(system) and systems.distribution_repositories(system) for system in default)
    assert [system.name for system in systems.parse([], "redhat")] == ["rhel-9-amd64", "rhel-10-amd64"]


def test_a_distributions_keyring_is_converted_quickly():
    keyring, started = bytes(range(256)) * 256, time.process_time()
    assert systems.openpgp.dearmor(systems.openpgp.armor(keyring).encode()) == keyring
    assert time.process_time() - started < 3


def test_ubuntu_on_arm64_uses_the_ports_archive():
    (repository,) = systems.distribution_repositories(*systems.parse(["ubuntu-24.04-arm64"], "debian"))
    assert repository.uris == ["http://ports.ubuntu.com/ubuntu-ports"]
    assert repository.suites == ["noble", "noble-updates", "noble-security"]


@pytest.mark.parametrize("name", ["", "debian", "debian-11", "debian-24.04", "debian-12-x86_64"])
def test_an_unknown_system_is_refused(name):
    with pytest.raises(QuorumError, match=r"E2448.*debian-13"):
        systems.parse([name], "debian")


def test_yaml_syntax_after_an_image_key_is_not_an_image():
    inventory = world().inventory
    assert downloads.images(inventory, ["image: {}\nimage: *alias\n"]) == downloads.images(inventory, [])


def test_files_are_those_of_the_bundles_architectures():
    files = downloads.files(world().inventory, ["arm64"])
    assert {(file.url.rpartition("-")[2], len(file.sha256)) for file in files} == {("arm64.tar.gz", 64)}


@pytest.mark.parametrize("name", ["inventory.ini", ".", "absent/cluster.tar"])
def test_only_a_bundle_in_an_existing_directory_is_replaced(tmp_path, monkeypatch, name):
    monkeypatch.setattr(build.shutil, "which", str)
    (tmp_path / "inventory.ini").write_text("[all]\n")
    (tmp_path / "cluster.tar").write_text("manifest.json\0")
    request = build.Request(world().inventory, [], [], {})
    build.check(request, tmp_path / "cluster.tar")
    with pytest.raises(QuorumError, match="E2448"):
        build.check(request, tmp_path / name)


def test_a_full_disk_is_refused_before_the_first_download(tmp_path, monkeypatch):
    usage = build.shutil.disk_usage(tmp_path)._replace(free=100 << 20)
    monkeypatch.setattr(build.shutil, "which", str)
    monkeypatch.setattr(build.shutil, "disk_usage", lambda _path: usage)
    with pytest.raises(QuorumError, match=r"E2448 .* 100 MiB"):
        build.check(build.Request(world().inventory, [], [], {}), tmp_path / "cluster.tar")


def test_all_missing_programs_are_named(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    targets = [systems.Target(system, [], []) for system in systems.parse([], "debian")]
    with pytest.raises(QuorumError, match="needs apt-get, skopeo on"):
        build.check(build.Request(world().inventory, targets, [], {}), tmp_path / "cluster.tar")


@pytest.mark.parametrize(("version", "is_refused"), [("1.4.1", True), ("1.6.0", False), ("1.18.0-dev", False)])
def test_an_old_skopeo_is_refused_before_any_download(tmp_path, monkeypatch, version, is_refused):
    (tmp_path / "skopeo").write_text(f"#!/bin/sh\necho skopeo version {version}\n")
    (tmp_path / "skopeo").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(QuorumError, match=f"E2448.*{version}") if is_refused else nullcontext():
        build.check(build.Request(world().inventory, [], [], {}), tmp_path / "cluster.tar")


def test_a_wrong_checksum_leaves_the_previous_bundle_and_nothing_else(tmp_path):
    path = tmp_path / "cluster.tar"
    path.write_text("previous")
    made = world().set("kube_etcd_archive_url", path.as_uri()).set("kube_etcd_archive_checksum", "sha256:" + "0" * 64)
    targets = [systems.Target(*systems.parse(["debian-12"], "debian"), [], [])]
    with pytest.raises(QuorumError, match=r"E2449.*is expected"):
        build.build(build.Request(made.inventory, targets, [], {}), path, print, print)
    assert [one.read_text() for one in tmp_path.iterdir()] == ["previous"]


def test_a_file_without_a_checksum_is_refused(tmp_path):
    with pytest.raises(QuorumError, match="no checksum"):
        files.add(workspace.Workspace(tmp_path, tmp_path, print, print), downloads.File(f"file://{__file__}", ""))


def test_sources_and_errors_have_no_credentials():
    url = "https://me:hunter2@example.com:8443/a?sig=hunter2"
    assert workspace.public_url(url) == "https://example.com:8443/a"
    assert "hunter2" not in str(workspace.unavailable("a", f"Failed to fetch {url} 404"))


def test_a_long_wheel_name_keeps_its_first_platform():
    start = "markupsafe-3.0.4-cp314-cp314t-manylinux2014_aarch64"
    assert controller.short_name(f"{start}.manylinux_2_17_aarch64.manylinux_2_28_aarch64.whl") == f"{start}.whl"


def test_the_wheels_have_the_limits_of_the_requirements():
    assert set(controller.REQUIREMENTS[1:]) <= set((ROOT / "requirements.txt").read_text().split())


def test_rpm_metadata_in_zstd_needs_no_program(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    path, url = tmp_path / "download", "https://example.com/primary.xml.zst"
    downloaded = SimpleNamespace(download=lambda _url: path)
    path.write_bytes(compressed := zstd.compress(b"<metadata/>"))
    assert rpms._read_xml(downloaded, url).tag == "metadata"
    path.write_bytes(compressed[:-1])
    with pytest.raises(QuorumError, match=r"E2449.*invalid"):
        rpms._read_xml(downloaded, url)
