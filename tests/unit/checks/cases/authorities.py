# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/authorities.py."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.authority import VARIABLE
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.x509 import ca_cert_hash
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    reset,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec, ed25519

from tests.support.servers.company_pki import ROOT, intermediate

CA, OTHER = intermediate(), intermediate()
VALID = value(VARIABLE, {"ca": CA, "etcd-ca": OTHER})
SERVERS = ("cp1", "cp2", "cp3")
KEYLESS = both(*(fact(host, "authorities", {"without_key": ["ca"]}) for host in SERVERS))
KEYS_COPIED = both(*(fact(host, "authorities", {}) for host in SERVERS))
NO_SIGNING = x509.KeyUsage(True, *[False] * 8)
ONLY_SERVERS = x509.ExtendedKeyUsage([x509.ExtendedKeyUsageOID.SERVER_AUTH])


def invalid(code, text, entry):
    return Case(code, value(VARIABLE, {"ca": entry}), VARIABLE, text, world, VALID)


def with_own_ca():
    hashes = {"hashes": {"ca": ca_cert_hash(CA["certificate"])}}
    return changed(deployed, value(VARIABLE, {"ca": CA}), fact("cp1", "authorities", hashes))


def keyless():
    return changed(deployed, KEYLESS).set("kube_renew_schedule", "")


def upgraded(site):
    site.purpose = "upgrade"


def backed_up(site):
    site.purpose, site.raw.deferred = "maintain", {"operation": "backup"}


WRONG = [
    invalid("E1200", "not valid PEM", CA | {"certificate": "pki/ca.crt"}),
    invalid("E1200", "single PEM", CA | {"key": None}),
    invalid("E1200", "exactly", {"certificate": CA["certificate"]}),
    invalid("E1200", "contains a private key", CA | {"certificate": CA["certificate"] + CA["key"]}),
    Case("E1200", value(VARIABLE, {"etcd_ca": CA}), VARIABLE, "front-proxy-ca", world, VALID),
    invalid("E1201", "CA:TRUE", intermediate(is_ca=False)),
    invalid("E1201", "keyCertSign", intermediate(extension=NO_SIGNING)),
    invalid("E1201", "clientAuth", intermediate(extension=ONLY_SERVERS)),
    invalid("E1202", "ca: the certificate has expired", intermediate(days=(-9, -1))),
    invalid("E1202", "clock", intermediate(days=(1, 9))),
    invalid("E1203", "ca: the key", CA | {"key": OTHER["key"]}),
    invalid("E1204", "openssl pkey", CA | {"key": CA["key"].replace("PRIVATE", "ENCRYPTED PRIVATE")}),
    invalid("E1204", "RSA", intermediate(key=ed25519.Ed25519PrivateKey.generate())),
    invalid("E1204", "P-256", intermediate(key=ec.generate_private_key(ec.SECP256K1()))),
    invalid("E1205", "intermediate", CA | {"certificate": CA["certificate"] + ROOT.certificate_pem}),
    Case("E1206", value(VARIABLE, {"ca": CA, "etcd-ca": CA}), VARIABLE, "ca and etcd-ca", world, VALID),
    Case(
        "W1207", value(VARIABLE, {"ca": OTHER}), VARIABLE, "rotate.yml -e kube_rotate=ca", with_own_ca, unset(VARIABLE)
    ),
    Case("E1208", reset("cp3"), "cp1", "cp3", keyless, KEYS_COPIED),
    Case("E1208", value("kube_cert_extra_sans", ["api.example.com"]), "cp1", "SANs", keyless, KEYS_COPIED),
    Case("W1209", upgraded, "cp1", "upgrade", keyless, KEYS_COPIED),
    Case("W1209", reset("w1"), "cp1", "w1", keyless, KEYS_COPIED),
    Case("W1209", value("kube_renew_schedule", "daily"), "cp1", "timer", keyless, KEYS_COPIED),
    Case("W1209", backed_up, "cp1", "backup", keyless, KEYS_COPIED),
]

RIGHT = {"two intermediate CAs": lambda: changed(world, VALID)}
