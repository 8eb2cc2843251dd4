# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An expired and extended key with the real verifiers: gpgv on Debian 12, sqv on Debian 13, and rpm."""

from __future__ import annotations

import shutil
from email.utils import formatdate

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import SUPPORTED
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import openpgp

from lab import rpms
from lab.cache import KEYS, write_file
from lab.debian import DEBIAN_12, DEBIAN_13, SYSTEMS
from lab.openpgp import ExpiredKey
from lab.process import run
from lab.repository import CONTAINERD_KEY, KUBERNETES_KEY, Entry, packages_index, release_file

VERIFIERS = {"gpgv": DEBIAN_12, "sqv": DEBIAN_13, "rpm": SYSTEMS["redhat"][0]}
OWN, NEWEST = SUPPORTED[0], SUPPORTED[-1]
OTHER_REPOSITORY = "os"

pytestmark = pytest.mark.parametrize(
    ("verifier", "host"), VERIFIERS.items(), ids=list(VERIFIERS), indirect=["host"], scope="module"
)


@pytest.fixture(scope="module")
def key(tmp_path_factory):
    return ExpiredKey(KUBERNETES_KEY, tmp_path_factory.mktemp("gpg"))


def publish_deb(directory, name, version, key):
    control = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: lab\nDescription: test\n"
    write_file(directory / "root/DEBIAN/control", control)
    run(["dpkg-deb", "--build", str(directory / "root"), str(directory / "one.deb")])
    index = packages_index([Entry(control, "one.deb", (directory / "one.deb").read_bytes())]).encode()
    write_file(directory / "Packages", index)
    write_file(directory / "Release", release_file({}, {"Packages": index}, formatdate(usegmt=True)))
    key.sign_inline(directory / "Release", directory / "InRelease")


def repository(path=f"v{OWN}", key_path=None, name="kubernetes", keys=(KUBERNETES_KEY,)):
    return {
        "name": name,
        "uris": [f"http://127.0.0.1/{path}/deb/"],
        "key_url": f"http://127.0.0.1/{key_path or path}/deb/Release.key",
        "key_fingerprint": ",".join(key.fingerprint() for key in keys),
    }


class Site:
    """A host and the repositories that it serves to itself."""

    def __init__(self, host, is_rpm):
        self.host, self.is_rpm = host, is_rpm
        self.key_file = "/etc/pki/rpm-gpg/quorum-kubernetes.asc" if is_rpm else "/etc/apt/keyrings/kubernetes.asc"

    def publish(self, path, name, key, version="1-1"):
        if self.is_rpm:
            rpms.publish(self.host.served / path / "rpm", [rpms.Rpm(name, version)], key)
        else:
            publish_deb(self.host.served / path / "deb", name, version, key)
        self.offer(path, key.armored())

    def offer(self, path, text):
        write_file(self.host.served / path / (f"rpm/{rpms.KEY_FILE}" if self.is_rpm else "deb/Release.key"), text)

    def install(self, package="signed", check=False, **settings):
        options = {"repositories": [repository(**settings)], "packages": [{"name": package}]}
        return self.host.module("host_packages", check, **options)

    def plan(self, check=False, **settings):
        return self.host.module("host_patch", check, step="plan", repositories=[repository(**settings)])

    def state(self):
        return self.host.sh("find /etc /var/lib/apt -type f -printf '%p %T@\\n' | sort")


@pytest.fixture
def site(verifier, host, key):
    """A host without packages, and upstream's shape: only the newest minor has the extended key."""
    site = Site(host, verifier == "rpm")
    host.sh("rm -rf /etc/apt/sources.list /var/lib/apt/lists/*_* /var/cache/dnf")
    site.publish(f"v{OWN}", "signed", key)
    site.offer(f"v{NEWEST}", key.extended)
    yield site
    packages = {"signed": "kubernetes", "library": OTHER_REPOSITORY}
    absent = [{"name": name, "repository": source} for name, source in packages.items()]
    assert "msg" not in host.module("host_packages", absent=absent, absent_repositories=list(packages.values()))
    for directory in host.served.iterdir():
        shutil.rmtree(directory)


def outcome(result):
    """The error or the warnings, or else whether the task changed something."""
    return result.get("msg") or str(result.get("warnings") or "") or result["changed"]


def test_the_copy_of_the_newest_minor_extends_the_key(site):
    before, predicted = site.state(), site.install(check=True)
    assert site.state() == before
    result = site.install()
    assert (outcome(result), result["changes"]) == (True, predicted["changes"])
    assert outcome(site.install()) is False


def test_the_key_url_may_be_that_of_the_newest_minor(site):
    assert outcome(site.install(key_path=f"v{NEWEST}")) is True


def test_only_gpgv_needs_a_valid_extension_and_a_refusal_changes_nothing(site, verifier, key):
    extended = openpgp.dearmor(key.extended.encode())
    site.offer(f"v{NEWEST}", openpgp.armor(extended[:-8] + bytes(8)))
    before = site.state()
    for result in (site.install(check=True), site.install()):
        assert result.get("code") == ("E2428" if verifier == "gpgv" else None)
        assert "expired on" in outcome(result)
    assert (site.state() == before) == (verifier == "gpgv")


def test_another_key_in_the_file_is_trusted_only_if_it_is_pinned(site, key):
    site.publish(f"v{OWN}", "signed", CONTAINERD_KEY)
    site.offer(f"v{OWN}", key.expired)
    site.offer(f"v{NEWEST}", key.extended + CONTAINERD_KEY.armored())
    assert site.install()["code"] == "E2416"
    site.host.sh("dnf makecache" if site.is_rpm else "apt-get update")
    site.offer(f"v{OWN}", CONTAINERD_KEY.armored() + key.expired)
    assert outcome(site.install(keys=(key, CONTAINERD_KEY))) is True


def test_a_revocation_in_another_copy_reaches_the_verifier(site, key):
    if site.is_rpm:
        pytest.skip("rpm's own OpenPGP parser ignores revocations")
    certificate = next(KEYS.glob(f"*/openpgp-revocs.d/{key.fingerprint()}.rev")).read_bytes()
    revocation = openpgp.dearmor(certificate[certificate.index(b"-----BEGIN") :])
    primary, *rest = (packet.octets for packet in openpgp.packets(openpgp.dearmor(key.extended.encode())))
    site.offer(f"v{NEWEST}", openpgp.armor(b"".join([primary, revocation, *rest])))
    message = site.install()["msg"]
    assert "REVKEYSIG" in message or "revoked" in message


@pytest.mark.parametrize("copy", ["expired", "extended"])
def test_patching_completes_the_key(site, key, copy):
    assert outcome(site.install()) is True
    site.host.run(f"cat >{site.key_file}", getattr(key, copy))
    before = site.state()
    assert (outcome(site.plan(check=True)), site.state()) == (True, before)
    assert [outcome(site.plan()), outcome(site.plan())] == [True, False]


def test_patching_keeps_the_key_if_the_inventory_pins_another(site):
    assert outcome(site.install()) is True
    site.offer("mirror", CONTAINERD_KEY.armored())
    assert outcome(site.plan(path="mirror", keys=[CONTAINERD_KEY])) is False


def test_a_host_with_an_earlier_index_still_installs_with_the_expired_key(site, key):
    assert outcome(site.install()) is True
    site.host.sh("rpm --erase signed" if site.is_rpm else "dpkg --purge signed")
    site.host.run(f"cat >{site.key_file}", key.expired)
    site.offer(f"v{NEWEST}", key.expired)
    assert site.install()["versions"] == {"signed": "1-1"}
    assert "pending" in site.plan()


def test_only_the_kubernetes_repository_may_fail_during_patching(site):
    other = {"path": OTHER_REPOSITORY, "name": OTHER_REPOSITORY, "keys": [CONTAINERD_KEY]}
    site.publish(OTHER_REPOSITORY, "library", CONTAINERD_KEY)
    site.offer(f"v{OWN}", KUBERNETES_KEY.armored())
    assert [outcome(site.install("library", **other)), outcome(site.install())] == [True, True]
    site.publish(OTHER_REPOSITORY, "library", CONTAINERD_KEY, "2-1")
    shutil.rmtree(site.host.served / f"v{OWN}")
    site.host.sh("rm -rf /var/cache/dnf /var/lib/apt/lists/*_*")
    for check in (True, False):
        result = site.host.module("host_patch", check, step="plan")
        assert "W2429" in outcome(result)
        assert "library 1-1 -> 2-1" in result["pending"]["updates"]
    # containerd is installed like this.
    assert site.host.module("host_packages", packages=[{"name": "library", "version": "2-1"}])["changed"]
    assert "msg" not in site.host.module("host_patch", step="update")
    shutil.rmtree(site.host.served / OTHER_REPOSITORY)
    assert site.plan()["code"] == "E2416"
