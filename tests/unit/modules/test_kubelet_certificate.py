# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An expired kubelet certificate is signed again. openssl is real."""

import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.renewal import Certs
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.plugins.modules.kubelet_certificate import CA, install, sign
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from cryptography.x509 import load_pem_x509_certificate

from tests.support.servers.registry_pki import issue

OPENSSL = SubprocessRunner()
AUTHORITY = issue("kubernetes")
EXPIRED = issue("system:node:w1", AUTHORITY, days=-0.5)


@pytest.fixture
def disk(tmp_path):
    Host(tmp_path).write(CA.public, AUTHORITY.certificate_pem)
    Host(tmp_path).write(CA.private, AUTHORITY.key_pem)
    Host(tmp_path).write(paths.KUBELET_CERTIFICATE, EXPIRED.certificate_pem + EXPIRED.key_pem)
    return Disk(str(tmp_path))


def expired(disk):
    return Certs(FakeRunner(), disk).expired_kubelet_certificate()


def test_it_is_renewed_for_a_year_with_the_same_name_and_key(disk):
    assert expired(disk).strip() == EXPIRED.certificate_pem.strip()
    pem = sign(expired(disk), False, OPENSSL, disk)["certificate"]
    install(pem, False, FakeRunner().on("systemctl restart kubelet", Result(0)), disk)
    renewed = load_pem_x509_certificate(pem.encode())
    renewed.verify_directly_issued_by(AUTHORITY.certificate)
    assert renewed.subject.rfc4514_string() == "CN=system:node:w1,O=system:nodes"
    assert round((x509.not_after(pem) - time.time()) / 86400) == 365
    assert disk.read(paths.KUBELET_CERTIFICATE) == pem + EXPIRED.key_pem
    assert expired(disk) == ""


def test_check_mode_issues_and_installs_nothing(disk):
    pem = expired(disk)
    assert sign(pem, True, OPENSSL, disk)["certificate"] == pem
    assert install(sign(pem, False, OPENSSL, disk)["certificate"], True, FakeRunner(), disk)["changed"]
    assert expired(disk) == pem


@pytest.mark.parametrize("other", [issue("system:node:cp1", issue("kubernetes")), issue("admin", AUTHORITY)])
def test_only_kubelet_certificates_of_this_ca_are_signed(disk, other):
    with pytest.raises(QuorumError, match="E2547"):
        sign(other.certificate_pem, False, OPENSSL, disk)


def test_a_missing_ca_key_is_named_in_check_mode(disk):
    disk.remove(CA.private)
    with pytest.raises(QuorumError, match=CA.private):
        sign(expired(disk), True, OPENSSL, disk)


def test_a_certificate_for_another_key_is_not_installed(disk):
    with pytest.raises(QuorumError, match="E2547"):
        install(issue("system:node:w1", AUTHORITY).certificate_pem, False, FakeRunner(), disk)
    assert expired(disk)


def test_an_expired_ca_signs_nothing(disk, tmp_path):
    old = issue("kubernetes", days=-0.5)
    Host(tmp_path).write(CA.public, old.certificate_pem)
    Host(tmp_path).write(CA.private, old.key_pem)
    with pytest.raises(QuorumError, match="has expired too"):
        sign(issue("system:node:w1", old).certificate_pem, False, OPENSSL, disk)
