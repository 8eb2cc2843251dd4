# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hosts that join at each point of a rotation, with real keys and openssl."""

import shutil
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.external_etcd import signing_plan
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import joining, layout
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.layout import Pair
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.store import SPARE_ETCD_CA, Generations, Store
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
    assert joining.is_joining(newcomer.disk)
    enroll(newcomer, host)
    assert (posture(newcomer), joining.is_joining(newcomer.disk)) == (posture(host), False)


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
SIGNER, MEMBER = stored(["etcd-ca", SPARE_ETCD_CA]), stored([SPARE_ETCD_CA], ["etcd-ca"])


def shared(**members):
    return SharedKeys({"cp1": SERVER, **members}, ["cp1", "cp2"], ["e1", "e2", "e3"])


def test_each_host_gets_only_the_private_keys_of_its_role():
    keys = shared(e1=SIGNER, e2=MEMBER).distribute(["e3", "cp2", "w1"])
    assert keys == {"e3": MEMBER, "cp2": SERVER, "w1": stored([], ["ca"])}


def test_exactly_one_etcd_host_takes_over_from_a_lost_signer():
    assert shared(e3=MEMBER).distribute(["e1", "e2"]) == {"e1": SIGNER, "e2": MEMBER}
    assert shared(e3=MEMBER).distribute(["e2"]) == {"e2": MEMBER}  # e1 may only be unreachable


def test_a_rotation_without_spare_keys_needs_the_signer():
    assert shared(e1=stored(["etcd-ca"])).distribute(["e2"]) == {"e2": MEMBER}
    with pytest.raises(QuorumError, match="E2910"):
        shared(e2=stored([], ["etcd-ca"])).distribute(["e1"])


@pytest.mark.parametrize(("bundles", "is_accepted"), [("o on", True), ("on no", True), ("no n", True), ("o no", False)])
def test_etcd_certificates_are_signed_while_hosts_are_one_stage_apart(bundles, is_accepted):
    cas = {name: issue(name).certificate_pem for name in "on"}
    reports = {bundle: {"ca": "".join(map(cas.get, bundle))} for bundle in bundles.split()}
    assert (signing_plan(reports, list(reports))["problem"] == "") == is_accepted
