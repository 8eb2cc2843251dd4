# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The filter for the CA certificate hash."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter import ca_cert_hash
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import PINS


@pytest.mark.parametrize(("pem", "pin"), PINS.items())
def test_ca_cert_hash(pem: str, pin: str) -> None:
    assert ca_cert_hash.FilterModule().filters()["ca_cert_hash"](pem) == f"sha256:{pin}"


@pytest.mark.parametrize("value", [None, 3, b"pem", "no certificate"])
def test_ca_cert_hash_names_itself_in_errors(value: object) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum.kubernetes.ca_cert_hash"):
        ca_cert_hash.ca_cert_hash(value)
