# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks plain-text secrets, key fingerprints, checksums and kubeadm's certificate settings. No secret is shown."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from ...module_utils._backup.sealed import MINIMUM_LENGTH
from ...module_utils._kubeadm.documents import seconds
from .._inventory.model import UNLESS_CLUSTER_EXISTS, Inventory, RawInventory
from .._inventory.variables import VARIABLES
from .common import Rule, about, has_password
from .context import BUILD, Context, HostRule
from .findings import Finding

_CONFIGURATION = "kube_cluster_configuration"
_FINGERPRINT = re.compile(r"[0-9A-Fa-f]{40}")
_CHECKSUM = re.compile(r"sha256:[0-9A-Fa-f]{64}")
_FINGERPRINTS = ("kube_package_key_fingerprint", "kube_containerd_key_fingerprint")
_DEFAULT_LIFETIME_H = 8760
_DEFAULT_CA_LIFETIME_H = 87600
# These ship OpenSSL 3.0. ML-DSA came with 3.5, which Debian 13 and Ubuntu 26.04 have.
_WITHOUT_ML_DSA = (("debian", "12"), ("ubuntu", "22.04"), ("ubuntu", "24.04"))


def check_plain_text_secrets(raw: RawInventory) -> Iterator[Finding]:
    """Check that no secret is stored in plain text in a world-readable file."""
    for host, found in raw.exposed.items():
        for name, mode in found.items():
            problem = f"is stored in plain text in a world-readable file (mode {mode}; value not shown)"
            file = raw.origins.get(host, {}).get(name, "")
            yield Finding("W0707", name, "", problem, "use ansible-vault, or chmod 600 the file", host, file)


def check_fingerprints(inventory: Inventory) -> Iterator[Finding]:
    """Check that fingerprints of signing keys are complete."""
    for name in _FINGERPRINTS:
        for host in inventory.holders(name):
            text = inventory.text(name, host)
            if not all(map(_FINGERPRINT.fullmatch, re.split(", *", text))):
                items = [re.sub(r"^ *0x|[^0-9A-Za-z]", "", item) for item in text.strip(",").split(",")]
                is_complete = all(map(_FINGERPRINT.fullmatch, items))
                fix = f"set it to '{','.join(items)}'" if is_complete else "use all 40 digits, without spaces"
                yield about(inventory, "E0708", name, "is not a fingerprint of 40 hexadecimal digits", fix, host=host)


def check_checksums(inventory: Inventory) -> Iterator[Finding]:
    """Check that checksums of archives are complete SHA-256 digests."""
    for name in (one for one in VARIABLES if one.endswith("_checksum")):
        text = inventory.text(name)
        if text and not _CHECKSUM.fullmatch(text):
            digits = re.search(r"(?<![0-9A-Fa-f])[0-9A-Fa-f]{64}(?![0-9A-Fa-f])", text)
            fix = f"set it to sha256:{digits[0]}" if digits else "use sha256: followed by 64 hexadecimal digits"
            yield about(inventory, "E0712", name, "is not a SHA-256 checksum", fix)


def check_certificate_validity(inventory: Inventory) -> Iterator[Finding]:
    """Check that validity periods are not zero, and no certificate outlives its CA."""
    configuration = inventory.mapping(_CONFIGURATION)
    hours: dict[str, float] = {
        "certificateValidityPeriod": _DEFAULT_LIFETIME_H,
        "caCertificateValidityPeriod": _DEFAULT_CA_LIFETIME_H,
    }
    for key in hours:
        lifetime = seconds(configuration.get(key))
        if lifetime == 0:
            yield about(
                inventory, "E0710", _CONFIGURATION, "must not be zero", "use a value such as 8760h", observed=key
            )
        hours[key] = lifetime / 3600 if lifetime else hours[key]
    if hours["certificateValidityPeriod"] > hours["caCertificateValidityPeriod"]:
        problem = f"is longer than caCertificateValidityPeriod, {hours['caCertificateValidityPeriod']:.0f}h"
        observed = f"certificateValidityPeriod {hours['certificateValidityPeriod']:.0f}h"
        yield about(
            inventory, "E0710", _CONFIGURATION, problem, "shorten it, or extend the CA's validity", observed=observed
        )


def check_passphrase(inventory: Inventory) -> Iterator[Finding]:
    """Check that the backup passphrase, if set, is one that backup.yml accepts."""
    name = "kube_backup_passphrase"
    text = inventory.text(name)
    if text and (len(text) < MINIMUM_LENGTH or "\n" in text):
        problem = f"has fewer than {MINIMUM_LENGTH} characters or contains a line break, so backup.yml would fail"
        fix = "choose a longer passphrase without line breaks"
        yield replace(about(inventory, "E0713", name, problem, fix, observed=""), blocks=UNLESS_CLUSTER_EXISTS)


def check_key_algorithm(context: Context) -> Iterator[Finding]:
    """Check that the hosts' OpenSSL supports the key algorithm. Health checks and backups depend on it."""
    algorithm = str(context.inventory.mapping(_CONFIGURATION).get("encryptionAlgorithm"))
    for host, facts in context.joining() if algorithm.startswith("ML-DSA") else ():
        if facts.os and (facts.os["id"], facts.os["version_id"]) in _WITHOUT_ML_DSA:
            problem = f"needs OpenSSL 3.5, which {facts.os['id']} {facts.os['version_id']} does not have"
            fix = "omit encryptionAlgorithm, or use Debian 13 or Ubuntu 26.04"
            yield about(
                context.inventory, "E0714", _CONFIGURATION, problem, fix, host, f"encryptionAlgorithm {algorithm}"
            )


def check_passwords_in_urls(inventory: Inventory) -> Iterator[Finding]:
    """Check that no URL has a password, because URLs appear in files, logs and error messages."""
    problem = "contains a URL with a password (value not shown)"
    fix = (
        "configure the server to accept your hosts without a password, or store the credentials in a file on the hosts"
    )
    for name in VARIABLES:
        for host in inventory.holders(name):
            value = inventory.host_value(host, name) if host else inventory.value(name)
            if any(has_password(text) for text in _strings(value)):
                yield about(inventory, "W0711", name, problem, fix, host=host, observed="")


def _strings(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (Mapping, list)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from _strings(item)


RAW_RULES = (Rule("W0707", check_plain_text_secrets),)
INVENTORY_RULES = (
    Rule("E0708", check_fingerprints),
    Rule("E0712", check_checksums),
    Rule("E0710", check_certificate_validity),
    Rule("W0711", check_passwords_in_urls),
    Rule("E0713", check_passphrase),
)
HOST_RULES = (HostRule("E0714", check_key_algorithm, runs_for={BUILD}),)
