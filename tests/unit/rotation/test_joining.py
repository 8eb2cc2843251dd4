# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hosts that join at each point of a rotation, with real keys and openssl."""

import shutil
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.action.kube_rotation_keys import _generate
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.external_etcd import signing_plan
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import joining, layout, stages
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import Request
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.layout import Pair
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.store import Generations, Store
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import new_keys
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions.shared_keys import SharedKeys
from ansible_collections.quorum.kubernetes.tests.unit.rotation.hosts import MANIFEST, NAMES, ROLLOUT, advance, pems
from cryptography import x509

from tests.support.servers.registry_pki import issue


@pytest.fixture
def newcomer(host, tmp_path_factory):
    """A control plane with one CA in each file, as kubeadm leaves it."""
    root = tmp_path_factory.mktemp("newcomer")
    shutil.copytree(host.disk.path("/"), root, symlinks=True, dirs_exist_ok=True)
    return replace(host, disk=Disk(str(root)))


def posture(host):
    """What the host trusts and signs with, and the issuer of each of its certificates."""
    found = layout.read(host.disk, NAMES)
    leaves = ("apiserver", "admin.conf", "kubelet-client")
    return (
        [host.disk.read(path) for name in NAMES for path in layout.locations(host.disk)[name]],
        [host.disk.read(MANIFEST), kubeconfigs.ca_data(host.disk.read(paths.ADMIN_CONF))],
        [x509.load_pem_x509_certificate(found[name].public.encode()).issuer for name in leaves],
    )


def admit(newcomer, peer):
    joining.admit(newcomer.disk, Store(peer.disk).journal, Store(peer.disk).shared)


def enroll(newcomer, peer):
    applicants = {"cp2": new_keys.Applicant(joining.request(newcomer), True, node_name="cp2")}
    signed = (new_keys.sign(applicants, keys, datetime.now(timezone.utc))["cp2"] for keys in Store(peer.disk).shared)
    joining.enroll(newcomer, Generations(*signed))


@pytest.mark.parametrize(("done", "resume_after"), [(1, ""), (2, ""), (4, ""), (1, "serve"), (3, "trust")])
def test_a_control_plane_starts_and_continues_like_its_peer(host, newcomer, done, resume_after):
    advance(host, *ROLLOUT[:done])
    admit(newcomer, host)
    joining.align(host.openssl.runner, newcomer.disk, joins_etcd=False)
    assert posture(newcomer) == posture(host)
    enroll(newcomer, host)
    assert newcomer.disk.read(paths.ROTATION_JOURNAL) == host.disk.read(paths.ROTATION_JOURNAL)
    for one in (host, newcomer) if resume_after else ():
        one.abandon(resume_after)
    for stage in ROLLOUT:
        host.apply(stage)
        newcomer.apply(stage)
        assert posture(newcomer) == posture(host)


def test_an_abandoned_rotation_gives_a_host_the_old_certificates(host, newcomer):
    advance(host, *ROLLOUT[:3])
    host.abandon("trust")
    admit(newcomer, host)
    enroll(newcomer, host)
    host.apply("switch")
    assert posture(newcomer) == posture(host)


def test_an_interrupted_enrollment_is_repeated(host, newcomer):
    advance(host, "trust", "switch")
    admit(newcomer, host)
    newcomer.components.failures = 1
    with pytest.raises(QuorumError, match="E2913"):
        enroll(newcomer, host)
    assert stages.is_joining(newcomer.disk)
    enroll(newcomer, host)
    assert (posture(newcomer), stages.is_joining(newcomer.disk)) == (posture(host), False)


def test_a_serving_certificate_that_is_still_pending_is_rotated_too(host, newcomer):
    advance(host, "trust")
    admit(newcomer, host)
    Path(newcomer.disk.path(paths.KUBELET_CONFIG)).write_text("serverTLSBootstrap: true\n")
    enroll(newcomer, host)
    assert layout.KUBELET_SERVER in Store(newcomer.disk).kept


def test_stacked_etcd_is_aligned_before_it_has_a_manifest(host):
    old, new = issue("old"), issue("new")
    directory = Path(host.disk.path(paths.STACKED_ETCD_PKI))
    directory.mkdir()
    for name, text in zip(("ca.crt", "ca.key", "peer.crt", "peer.key"), (*pems(old), *pems(issue("cp2", old)))):
        (directory / name).write_text(text)
    keys = Generations(*({"etcd-ca": Pair(*pems(ca))} for ca in (old, new)))
    joining.admit(host.disk, Journal("1", ["etcd-ca"], "switch"), keys)
    joining.align(host.openssl.runner, host.disk, joins_etcd=True)
    assert (directory / "ca.crt").read_text() == new.certificate_pem + old.certificate_pem
    assert host.openssl.is_issued_by((directory / "peer.crt").read_text(), new.certificate_pem)


def stored(private, public=()):
    names = (*private, *public)
    return Generations(
        *({name: Pair(age, f"{age} key" if name in private else "") for name in names} for age in ("old", "new"))
    )


SERVER = stored(["ca", "service-account-key"], ["etcd-ca"])
MEMBER, KEYLESS = stored(["etcd-ca"]), stored([], ["etcd-ca"])


def shared(**members):
    return SharedKeys({"cp1": SERVER, **members}, ["cp1", "cp2"], ["e1", "e2", "e3"])


def test_each_host_gets_only_the_private_keys_of_its_role():
    keys = shared(e1=MEMBER, e2=MEMBER).distribute(["e3", "cp2", "w1"])
    assert keys == {"e3": MEMBER, "cp2": SERVER, "w1": stored([], ["ca"])}


def test_any_etcd_host_with_the_keys_admits_the_others():
    assert shared(e3=MEMBER).distribute(["e1", "e2"]) == {"e1": MEMBER, "e2": MEMBER}
    assert shared(e1=KEYLESS, e3=MEMBER).distribute(["e2"]) == {"e2": MEMBER}
    with pytest.raises(QuorumError, match="E2910"):
        shared(e2=KEYLESS).distribute(["e1"])


@pytest.mark.parametrize(
    ("stage", "is_etcd_host", "key"), [("trust", True, "old key"), ("switch", True, "new key"), ("trust", False, "")]
)
def test_only_an_etcd_host_is_admitted_with_the_ca_key_of_its_stage(tmp_path, stage, is_etcd_host, key):
    disk = Disk(str(tmp_path))
    joining.admit(disk, Journal("1", ["etcd-ca"], stage), MEMBER, is_etcd_host)
    assert disk.read(f"{paths.EXTERNAL_ETCD_PKI}/ca.key") == key


def test_a_new_rotation_gives_both_keys_to_etcd_hosts_that_had_none():
    ca = Pair(*pems(issue("old")))
    held = {"cp1": [], "e1": [], "e2": ["etcd-ca"]}
    applicants = {
        name: new_keys.Applicant(Request({"etcd-ca": ca.public}, {}, private, 2e9), name == "cp1", name != "cp1")
        for name, private in held.items()
    }
    exports = {"e1": Generations({"etcd-ca": Pair(ca.public)}, {}), "e2": Generations({"etcd-ca": ca}, {})}
    keys = _generate(SimpleNamespace(mapping=lambda _name: {}), applicants, exports)
    assert keys["e1"] == keys["e2"]
    assert [bool(keys[name].new["etcd-ca"].private) for name in held] == [False, True, True]
    assert (keys["cp1"].old, keys["e1"].old) == ({}, {"etcd-ca": ca})


@pytest.mark.parametrize(("bundles", "is_accepted"), [("o on", True), ("on no", True), ("no n", True), ("o no", False)])
def test_etcd_certificates_are_signed_while_hosts_are_one_stage_apart(bundles, is_accepted):
    cas = {name: issue(name).certificate_pem for name in "on"}
    reports = {bundle: {"ca": "".join(map(cas.get, bundle))} for bundle in bundles.split()}
    assert (signing_plan(reports, list(reports))["problem"] == "") == is_accepted
