# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/secrets.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, Case, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

PASSPHRASE = "kube_backup_passphrase"


def newest() -> World:
    """A new cluster of the first release with ML-DSA keys."""
    return world().set("kube_version", "1.38.0")


WRONG = [
    Case(
        "W0707",
        lambda w: [w.raw.exposed["w1"].update(ansible_password="0644"), w.set("ansible_password", "hunter2", "w1")],
        "w1 ansible_password (host_vars/w1.yml)",
        "0644",
        fix=lambda w: w.raw.exposed["w1"].clear(),
    ),
    Case(
        "E0708",
        value("kube_package_key_fingerprint", "DE15 B144"),
        "kube_package_key_fingerprint",
        "40 hexadecimal digits",
        fix=value("kube_package_key_fingerprint", "AB" * 20),
    ),
    Case(
        "E0708",
        value("kube_package_key_fingerprint", ["AB" * 20, "DE15B144"]),
        "kube_package_key_fingerprint",
        "40 hexadecimal digits",
        fix=value("kube_package_key_fingerprint", ["AB" * 20, "CD" * 20]),
    ),
    Case(
        "E0708",
        value("kube_containerd_key_fingerprint", ""),
        "kube_containerd_key_fingerprint",
        "40 hexadecimal digits",
        fix=value("kube_containerd_key_fingerprint", "AB" * 20),
    ),
    *(
        Case("E0713", value(PASSPHRASE, weak), PASSPHRASE, "12 characters", fix=value(PASSPHRASE, "x" * 12))
        for weak in ("x" * 11, "x" * 12 + "\n")
    ),
    Case(
        "E0714",
        value(CONF, {"encryptionAlgorithm": "ML-DSA-65"}),
        CONF,
        "OpenSSL 3.5",
        newest,
        fix=lambda made: [facts["os"].update(version_id="13") for facts in made.facts.values()],
    ),
    Case("E0710", value(CONF, {"certificateValidityPeriod": "0h"}), CONF, "must not be zero"),
    Case(
        "E0710",
        value(CONF, {"certificateValidityPeriod": "200000h"}),
        CONF,
        "is longer than caCertificateValidityPeriod",
        fix=value(CONF, {"certificateValidityPeriod": "8760h"}),
    ),
    Case(
        "W0711",
        value("kube_registry_mirrors", {"registry.k8s.io": ["https://me:hunter2@mirror.example.com"]}),
        "kube_registry_mirrors",
        "(value not shown)",
        fix=value("kube_registry_mirrors", {"registry.k8s.io": ["https://mirror.example.com"]}),
    ),
    Case(
        "E0712",
        value("kube_etcd_archive_checksum", "abc"),
        "kube_etcd_archive_checksum",
        "sha256:",
        fix=value("kube_etcd_archive_checksum", "sha256:" + "0" * 64),
    ),
    Case("E0712", value("kube_helm_archive_checksum", "0" * 64), "kube_helm_archive_checksum", "set it to sha256:0000"),
    Case(
        "W0711",
        value("kube_http_proxy", "http://me:hunter2@proxy:3128"),
        "kube_http_proxy",
        "(value not shown)",
        fix=value("kube_http_proxy", "http://proxy:3128"),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "keys of ECDSA": lambda: world().set(CONF, {"encryptionAlgorithm": "ECDSA-P256"}),
    "certificates of ten years": lambda: world().set(CONF, {"certificateValidityPeriod": "87600h"}),
}
