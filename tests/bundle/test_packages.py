# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Packages are complete, and signed by the pinned key."""

import shutil
import subprocess

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import SUPPORTED
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import debs, rpms, systems
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import System

from lab import rpms as lab_rpms
from lab.debian import architecture
from lab.openpgp import ExpiredKey
from tests.bundle.upstream import KEY, OTHER_KEY, PASSWORD

DEBS = (
    "app 1.0-1 arm64\nDepends: libc6, virtual\nRecommends: extra",
    *("app 2.0-1 arm64", "app 1.0-2 amd64", "libc6 1:2+b1~a arm64", "provider 1 all\nProvides: virtual"),
    *("extra 1 all\nConflicts: app", "broken 1 all\nDepends: absent"),
)
APP = ["app 1.0-1 arm64", "libc6 1:2+b1~a arm64", "provider 1 all"]


def add_debs(workspace, repository, *names, release="13"):
    packages = [Package(*name.split("=")) for name in names]
    return debs.add(workspace, systems.Target(System("debian", release, "arm64"), packages, [repository]))


@pytest.mark.parametrize(
    ("more", "added"), [([], []), (["app=2.*"], ["app 2.0-1 arm64"]), (["extra"], ["extra 1 all"])]
)
def test_debs_have_all_dependencies_even_if_hosts_want_conflicting_ones(workspace, upstream, more, added):
    system = add_debs(workspace, upstream.debs("deb", *DEBS), "app=1.0-*", *more)
    assert [(workspace.root / one.path).read_text() for one in system.packages] == sorted(APP + added)
    assert PASSWORD not in str(system)


def test_apt_reads_the_repository_whose_pool_the_systems_share(workspace, upstream):
    repository, host = upstream.debs("deb", *DEBS), workspace.directory()
    add_debs(workspace, repository, "app=1.0-*", release="12")
    (upstream.root / "deb/0.deb").unlink()
    system = add_debs(workspace, repository, "app=1.0-*")
    for directory in ("etc/apt", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial"):
        (host / directory).mkdir(parents=True)
    (host / "etc/apt/sources.list").write_text(f"deb [trusted=yes] copy:{workspace.root}/packages {system.name}/\n")
    (host / "conf").write_text(f'Dir "{host}"; APT::Architecture "arm64"; Debug::NoLocking "true";\n')
    for command in (["update"], ["install", "--yes", "--download-only", "app"]):
        subprocess.run(["env", f"APT_CONFIG={host}/conf", "apt-get", *command], check=True)
    assert sorted(path.read_text() for path in host.rglob("*.deb")) == APP


@pytest.mark.parametrize(
    ("key", "name", "reason"),
    [
        (OTHER_KEY, "extra", "not signed"),
        (None, "extra", "not signed"),
        (KEY, "app=2.*", "Hash Sum mismatch"),
        (KEY, "app=3.*", "not found"),
        (KEY, "broken", "Depends: absent"),
    ],
)
def test_an_unverified_or_missing_deb_is_refused(workspace, upstream, key, name, reason):
    repository = upstream.debs("deb", *DEBS, key=key)
    upstream.put("deb/1.deb", b"App 2.0-1 arm64")
    with pytest.raises(QuorumError, match=f"E2449.*{reason}") as caught:
        add_debs(workspace, repository, name)
    assert PASSWORD not in str(caught.value)


def test_an_expired_key_is_reported_with_the_urls_that_were_tried(workspace, upstream, tmp_path):
    if not subprocess.check_output(["apt-get", "--version"]).startswith(b"apt 2."):
        pytest.skip("sqv accepts what was signed before the expiry")
    key, own, newest = ExpiredKey(KEY, tmp_path / "gpg"), *(f"v{SUPPORTED[index]}/deb" for index in (0, -1))
    repository = upstream.debs(own, "app 1 all", key=key)._replace(name="kubernetes")
    upstream.put(f"{own}/Release.key", key.expired.encode())
    with pytest.raises(QuorumError, match=f"E2428 .*{KEY.fingerprint()}.*{newest}/Release.key") as caught:
        add_debs(workspace, repository, "app")
    assert PASSWORD not in str(caught.value)
    upstream.put(f"{newest}/Release.key", key.extended.encode())
    assert add_debs(workspace, repository, "app").packages


def test_a_key_is_downloaded_only_if_this_machines_keyring_lacks_it(workspace, upstream, monkeypatch):
    monkeypatch.setattr(systems, "KEYRINGS", upstream.root)
    repository = upstream.debs("debian")
    upstream.put("debian-archive-keyring.gpg", systems.openpgp.dearmor(OTHER_KEY.armored().encode()))
    key = systems.signing_key(workspace, repository)[0].read_bytes()
    assert list(systems.openpgp.keys(key)) == [KEY.fingerprint()]
    upstream.put("debian-archive-keyring.gpg", systems.openpgp.dearmor(key))
    (upstream.root / "debian/Release.key").unlink()
    assert systems.signing_key(workspace, repository)[0].read_bytes() == key


@pytest.fixture
def rpm_target(upstream):
    versions = ("1.9-1", "1.10-1", "2.0-1")
    lab_rpms.publish(upstream.root / "rpm", [lab_rpms.Rpm("app", version) for version in versions], KEY)
    repository = Repository(
        "a", [upstream.url("rpm/")], [], [], upstream.url(f"rpm/{lab_rpms.KEY_FILE}"), KEY.fingerprint()
    )
    return systems.Target(System("rhel", "9", architecture()), [Package("app", "1.*"), Package("site")], [repository])


def test_the_newest_matching_rpm_is_added_and_only_node_packages_must_exist(workspace, rpm_target):
    system = rpms.add(workspace, rpm_target)
    assert [(one.name, one.version) for one in system.packages] == [("app", "1.10-1")]
    assert PASSWORD not in str(system)
    with pytest.raises(QuorumError, match="no repository has it"):
        rpms.add(workspace, rpm_target._replace(node_packages=["site"]))


@pytest.mark.parametrize(
    ("version", "key", "reason"),
    [("1.10-1", OTHER_KEY, "NOT OK"), ("1.10-1", None, "NOT OK"), ("1.9-1", KEY, "instead")],
)
def test_an_unverified_or_substituted_rpm_is_refused(workspace, upstream, rpm_target, version, key, reason):
    (path,) = upstream.root.glob("rpm/app-1.10*")
    path.unlink()  # a hard link into the lab's cache
    shutil.copyfile(lab_rpms.build(lab_rpms.Rpm("app", version), key or KEY), path)
    if not key:
        subprocess.run(["rpmsign", "--delsign", path], check=True)
    with pytest.raises(QuorumError, match=reason):
        rpms.add(workspace, rpm_target)
