# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only the key with the expected fingerprint is extracted from a key file."""

from __future__ import annotations

import base64
import contextlib
import math

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import openpgp

# Two Ed25519 keys in one file; the fingerprints are what gpg --list-keys prints.
FIRST = "B3A379780F1526E2F62B5833C2E5B4CB3958ED27"
SECOND = "8042358579B5B44E1E65FEDE2D50AC05F6538149"
TWO_KEYS = b"""-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEawuA+RYJKwYBBAHaRw8BAQdAiE9+H/IWvV+j40jei+Fb+dqkdfAXWDdEedvT
+TF6L2O0D3F1b3J1bSB0ZXN0IG9uZYiQBBMWCAA4FiEEs6N5eA8VJuL2K1gzwuW0
yzlY7ScFAmsLgPkCGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQwuW0yzlY
7Se0WwEA3q6iL1BldkxHNWJfatM48VTdGlkNbugUALOTn4up28gBAKyjPsM+UBvB
eUxei8zWjLB+0tPeIrlq/4jcQq7uxSQBmDMEawuA+RYJKwYBBAHaRw8BAQdAcVq0
Of0AZ0OC5K9tjduz0XNbGwxI3cr67LUe8g/2csK0D3F1b3J1bSB0ZXN0IHR3b4iQ
BBMWCAA4FiEEgEI1hXm1tE4eZf7eLVCsBfZTgUkFAmsLgPkCGwMFCwkIBwIGFQoJ
CAsCBBYCAwECHgECF4AACgkQLVCsBfZTgUn2IgD9EsUK+7vKtWf+6i3v4/L7FqPN
CzeVSWblTzhKJn0f0ZcA/0bQiaFop3PGzrIvGOprhhagwepefBh4pfIyaU1eUOQG
=UARb
-----END PGP PUBLIC KEY BLOCK-----
"""

# One key before and after its expiry date was extended. The second also has a third-party signature.
REPOSITORY = "1DC3E9013BF109C462086A5AB7FC74EAF5C05905"
ENDS_IN_2027 = b"""-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEaVW5ABYJKwYBBAHaRw8BAQdA/xXB4wXE5asvqWWg/6Ex8i2Zq57VUhMQ+frJ
ri/NvMm0FnF1b3J1bSB0ZXN0IHJlcG9zaXRvcnmIlgQTFggAPhYhBB3D6QE78QnE
YghqWrf8dOr1wFkFBQJpVbkAAhsDBQkB4dxABQsJCAcCBhUKCQgLAgQWAgMBAh4B
AheAAAoJELf8dOr1wFkFjacA/1vz6iBh48GjNpfn1u0OdXMCxGLx2oE2AHUjahNs
uwvqAQCOQ4dcVi+vmsPeIda1ppdMHtnzV4m6wtxvLCy6Pjj1C4h1BBAWCAAdFiEE
IAcvtJEE3wO0T7jEMXbLYAWuYBsFAmq9ooAACgkQMXbLYAWuYBt8fgEAmexafnzP
acARbnd94qDr/REzPZvjxSdnf7IU3JD9BrcBAN9S+Bvsm0W0LciqVXQOWhlHVNQB
KO/j9yOuWdy1Wx0C
=wugw
-----END PGP PUBLIC KEY BLOCK-----
"""
ENDS_IN_2029 = b"""-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEaVW5ABYJKwYBBAHaRw8BAQdA/xXB4wXE5asvqWWg/6Ex8i2Zq57VUhMQ+frJ
ri/NvMm0FnF1b3J1bSB0ZXN0IHJlcG9zaXRvcnmIlgQTFggAPgIbAwULCQgHAgYV
CgkICwIEFgIDAQIeAQIXgBYhBB3D6QE78QnEYghqWrf8dOr1wFkFBQJqlhWABQkF
pZTAAAoJELf8dOr1wFkFv4EBAPplDHqamyEHR50lD1oEk770K3SYejumJqr+s2Qh
95h9AP9oxWvOPQTTYYe8KsLUnqQ46fWeseA8HG7IYpo8bN0zCoh1BBAWCAAdFiEE
IAcvtJEE3wO0T7jEMXbLYAWuYBsFAmq9ooAACgkQMXbLYAWuYBt8fgEAmexafnzP
acARbnd94qDr/REzPZvjxSdnf7IU3JD9BrcBAN9S+Bvsm0W0LciqVXQOWhlHVNQB
KO/j9yOuWdy1Wx0C
=GG8I
-----END PGP PUBLIC KEY BLOCK-----
"""


def test_fingerprints_match_gpg() -> None:
    assert list(openpgp.keys(TWO_KEYS)) == [FIRST, SECOND]


def test_binary_and_armored_files_are_equivalent() -> None:
    assert openpgp.keys(openpgp.dearmor(TWO_KEYS)) == openpgp.keys(TWO_KEYS)


def test_only_the_expected_key_is_extracted() -> None:
    key = openpgp.extract(TWO_KEYS, SECOND)
    assert list(openpgp.keys(key)) == [SECOND]
    assert b"quorum test two" in key
    assert b"quorum test one" not in key


def test_armor_round_trip() -> None:
    key = openpgp.extract(TWO_KEYS, FIRST)
    assert openpgp.dearmor(openpgp.armor(key).encode()) == key


def test_fingerprint_format_is_normalized() -> None:
    spaced = "b3a3 7978 0f15 26e2 f62b  5833 c2e5 b4cb 3958 ed27"
    assert openpgp.extract(TWO_KEYS, spaced) == openpgp.extract(TWO_KEYS, FIRST)


def test_another_key_is_refused_and_named() -> None:
    with pytest.raises(QuorumError) as error:
        openpgp.extract(TWO_KEYS, "DE15B14486CD377B9E876E1A234654DA9A296436")
    assert error.value.code == "E2412"
    assert FIRST in str(error.value)
    assert "kube_package_key_fingerprint" in error.value.fix
    assert "kube_containerd_key_fingerprint" in error.value.fix


def test_crc24_of_a_known_text() -> None:
    # CRC-24 of RFC 9580 over "123456789" is 0x21CF02 (the catalogue of parametrised CRC algorithms).
    assert openpgp.crc24(b"123456789").hex() == "21cf02"


def _replace_first_letter(armored: bytes) -> bytes:
    return armored.replace(b"mDMEawuA", b"mDMEawuB", 1)


@pytest.mark.parametrize(
    "data",
    [
        _replace_first_letter(TWO_KEYS),
        openpgp.dearmor(TWO_KEYS)[:-7],
        b"<html>404 not found</html>",
        b"-----BEGIN PGP SIGNATURE-----\n\nAAAA\n-----END PGP SIGNATURE-----\n",
        b"-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n!!!\n-----END PGP PUBLIC KEY BLOCK-----\n",
        b"\xff",
        b"\x9b",
    ],
    ids=["checksum", "cut short", "web page", "signature", "no base64", "header only", "indeterminate length"],
)
def test_corrupt_files_are_rejected(data: bytes) -> None:
    with pytest.raises(QuorumError) as error:
        openpgp.extract(data, FIRST)
    assert error.value.code == "E2411"


@pytest.mark.parametrize(
    ("header", "length"),
    [
        (b"\xc6\x05", 5),
        (b"\xc6\xc0\x08", 200),
        (b"\xc6\xff\x00\x00\x01\x00", 256),
        (b"\x98\x05", 5),
        (b"\x99\x01\x00", 256),
    ],
)
def test_every_form_of_a_packet_length_is_read(header: bytes, length: int) -> None:
    body = bytes(length)
    packet = next(openpgp.packets(header + body))
    assert (packet.tag, packet.body, packet.octets) == (openpgp.PUBLIC_KEY, body, header + body)


def test_an_empty_file_has_no_key() -> None:
    with pytest.raises(QuorumError, match=r"E2412 .* no key"):
        openpgp.extract(base64.b64decode(""), FIRST)


@pytest.mark.parametrize(
    ("key", "end"),
    [
        (ENDS_IN_2027, 1798804800.0),
        (ENDS_IN_2029, 1861963200.0),
        (openpgp.extract(TWO_KEYS, FIRST), math.inf),
    ],
    ids=["first copy", "prolonged", "without an end"],
)
def test_expiry_matches_gpg(key: bytes, end: float) -> None:
    assert openpgp.expiry(key) == end


def test_newest_signature_counts_regardless_of_position() -> None:
    first, later = (list(openpgp.packets(openpgp.dearmor(key))) for key in (ENDS_IN_2027, ENDS_IN_2029))
    key, user_id, signature = first[:3]
    for signatures in ([signature, later[2]], [later[2], signature]):
        assert openpgp.expiry(b"".join(packet.octets for packet in [key, user_id, *signatures])) == 1861963200.0


def test_corrupt_signature_is_rejected() -> None:
    key, user_id, _signature, *_others = openpgp.packets(openpgp.dearmor(ENDS_IN_2027))
    with pytest.raises(QuorumError, match="E2411"):
        openpgp.expiry(key.octets + user_id.octets + b"\xc2\x04\x04\x13\x16\x08")


# Created on 2026-01-01 for one day. Its user id is signed with SHA-256, and its subkey with SHA-512.
RSA = b"""-----BEGIN PGP PUBLIC KEY BLOCK-----

mI0EaVW5AAEEAPtqih1syXSsPCnH56QTVwG5vwOT8o9OX0K5i/reoIDOb99Ws0oi
Ski7WB/Lc4XQdrVyHGYUrdRhr/XvctOvEyo+GWeZ6wzkh3fDNyyO35Yswth7h+/w
4bVXLM3T0kA5w8sPQET/7hCGTzT2Fh71IWaoARV1i/KVqswWcClUEyWnABEBAAG0
D3F1b3J1bSB0ZXN0IHJzYYjUBBMBCAA+FiEER4RnVscfSw3CM5mopA8tjscOSUkF
AmlVuQACGwMFCQABUYAFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQpA8tjscO
SUlIUAQA9ArXyatB2z0MbE3eF4DyVcGGD85b0D3V5SzLdOA7Ya7IvNJ39ICEexQ4
gC/PSbp0Rc1qe5pDVQOGDSEW1uQxpvMvkUhPpQdbe7hVKUIEwg/Xw27bjKEGhoKq
SGnNjPddtHvq3Ihmu7zdhtCS983ktpRiQjff6QeBCpNdL4osEIa4OARpVbkBEgor
BgEEAZdVAQUBAQdAkm/AkbgOnGjIiXfTsn+XH0RUyLeIdKfp/VJS10p55WcDAQgH
iLYEGAEKACAWIQRHhGdWxx9LDcIzmaikDy2Oxw5JSQUCaVW5AQIbDAAKCRCkDy2O
xw5JSTi2BACNHv1JcmrO7+/2XXLm5AeO+3yd9GNt+44fa7YR/NE3uBIcg5cqT/uX
a6Fkmhkt5+l/H11XlREQVMu7Hmtz+Wv5B5hSWc0b5yG6VW2P8SsSzjujLldSYmHw
lMyprGDcLhXO2FhdVXJuz8asZG3v4i+QahEJopI8cNMh+Fb4m1Z18g==
=GwIW
-----END PGP PUBLIC KEY BLOCK-----
"""


def test_merge_puts_user_ids_before_subkeys() -> None:
    key = openpgp.dearmor(RSA)
    primary, _user_id, _signature, subkey, binding = (packet.octets for packet in openpgp.packets(key))
    assert openpgp.merge(primary, key) == openpgp.merge(primary + subkey + binding, key) == key
    assert openpgp.expiry(key) == 1767312000


def test_no_changed_octet_of_an_rsa_key_alters_the_merged_expiry() -> None:
    key = openpgp.dearmor(RSA)
    for position in range(len(key)):
        with contextlib.suppress(QuorumError):
            changed = key[:position] + bytes([key[position] ^ 1]) + key[position + 1 :]
            assert openpgp.expiry(openpgp.merge(key, changed)) == 1767312000


def test_a_subkey_with_a_wrong_rsa_signature_is_not_merged() -> None:
    key = openpgp.dearmor(RSA)
    without_subkey = b"".join(packet.octets for packet in list(openpgp.packets(key))[:3])
    assert openpgp.merge(without_subkey, key[:-8] + bytes(8)) == without_subkey
