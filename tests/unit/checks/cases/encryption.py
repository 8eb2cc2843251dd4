# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/encryption.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    configured,
    fact,
    repaired,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, deployed, node, without

SWITCH = "kube_encrypt_secrets"
KEY = {"key_name": "key-1", "encrypts": True}
OWN_FILE = "/etc/kubernetes/pki/keys.yaml"
OWN_FLAG = value(API, line(f"encryption-provider-config={OWN_FILE}"))
SERVERS = ("cp1", "cp2", "cp3")


def encrypted():
    return deployed(behind_a_vip().set(SWITCH, True))


def unencrypted():
    return deployed(without(SWITCH))


def with_own_file():
    return deployed(OWN_FLAG(behind_a_vip()))


def unlisted_control_plane(site):
    site.facts["cp1"]["cluster"]["nodes"].append({**node("cp9", "1.37.1"), "roles": ["control-plane"]})


def upgraded(site):
    site.purpose = "upgrade"


def restored_with_generated_key(site):
    site.raw.deferred = {"operation": "after_restore"}
    site.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane")
    site.facts["cp1"]["encryption"] = KEY


ROLLED_BACK = configured("apiServer", "extraArgs", [])

WRONG = [
    Case("E1094", both(unset(API), value(SWITCH, True)), "encryption", OWN_FILE, with_own_file, OWN_FLAG),
    Case("E1094", OWN_FLAG, "encryption", "decrypt", encrypted, fact("cp1", "cluster", "encryption", "identity")),
    Case(
        "E1095",
        both(*(fact(host, "encryption", None) for host in SERVERS)),
        "encryption.yaml",
        "restore.yml",
        encrypted,
        repaired,
    ),
    Case(
        "E1095", fact("cp2", "encryption", "key_name", "key-2"), "encryption.yaml", "key-2 on cp2", encrypted, repaired
    ),
    Case("E1095", fact("cp2", "encryption", "key_name", ""), "cp2", "edited", encrypted, repaired),
    Case(
        "E1095",
        both(value(SWITCH, True), fact("cp2", "failed", {"encryption": "EIO"})),
        "cp2",
        "EIO",
        unencrypted,
        repaired,
    ),
    Case(
        "E1096",
        both(value(SWITCH, True), lambda site: site.facts.pop("cp3")),
        "encryption",
        "cp3",
        unencrypted,
        repaired,
    ),
    Case("E1096", both(value(SWITCH, False), unlisted_control_plane), "encryption", "cp9", encrypted, repaired),
    Case("E1094", both(ROLLED_BACK, upgraded), "encryption", "kubeadm-config", encrypted, repaired),
    Case("E1094", both(restored_with_generated_key, OWN_FLAG), "cp1", "backup", fix=unset(API)),
    Case("E1095", fact("cp1", "cluster", "encryption", "key-0"), "encryption.yaml", "key-0", encrypted, repaired),
]

RIGHT = {"the user's own EncryptionConfiguration is kept": lambda: with_own_file().set("kube_hardening", "cis")}
