# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans how to enable or disable encryption at rest. Progress is derived from facts, so an interrupted run can resume.

1. One control plane generates the key, and the others get a copy.
2. The API servers restart with the key. They can now read encrypted Secrets, but do not write any.
3. Once all API servers have loaded the key, they start to encrypt new writes.
4. The existing Secrets are rewritten.

To disable encryption, steps 3 and 4 run with the identity provider. The key and flags are kept for older backups.
"""

from collections.abc import Mapping

from ...module_utils._core.paths import API_SERVER
from ...module_utils._encryption import secret_encryption
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.control_plane_files import ENCRYPTION_FLAG
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from .._inventory import cis
from .._inventory.model import Inventory
from . import hardening
from .model import Encryption


def is_requested(inventory: Inventory) -> bool:
    """Whether the inventory asks for encryption with a generated key, rather than with the user's own file."""
    return hardening.is_enabled(inventory, cis.ENCRYPTION) and not hardening.user_flag(inventory, ENCRYPTION_FLAG)


def files_in_use(server: HostFacts) -> set[str]:
    """The EncryptionConfiguration files in a control plane's manifest and in the stored ClusterConfiguration."""
    settings = (server.api_server_settings, drift.component_settings(server.stored_config.cluster, API_SERVER))
    return set(map(secret_encryption.configured_file, settings)) - {""}


def plan(inventory: Inventory, facts: Mapping[str, HostFacts], first_host: str) -> Encryption:
    """The remaining steps. `source` is empty if the cluster neither has nor needs a generated key."""
    servers = {host: facts[host] for host in (first_host, *inventory.control_planes) if host in facts}
    # Prefer joined control planes, because other hosts may have a leftover key from another cluster.
    # After a restore none has joined yet, so all are considered.
    members = {host: server for host, server in servers.items() if server.state == COMPLETE} or servers
    keys = {host: server.encryption for host, server in members.items() if server.encryption}
    is_new, encrypt = all(server.state == NONE for server in servers.values()), is_requested(inventory)
    is_in_use = any(secret_encryption.PATH in files_in_use(server) for server in members.values())
    is_restored = not is_new and all(server.state != COMPLETE for server in members.values())
    is_encrypting = not is_new and any(state.encrypts for state in keys.values())
    # Only kube_encrypt_secrets: false decrypts Secrets; kube_hardening_skip does not.
    encrypt = encrypt or (is_encrypting and not inventory.deciding_host("kube_encrypt_secrets"))
    is_needed = encrypt or is_in_use or is_encrypting or (bool(keys) and is_restored)
    if not (servers and is_needed) or hardening.user_flag(inventory, ENCRYPTION_FLAG):
        return {"encrypt": False, "source": "", "generate": False, "copy_to": [], "finish": ""}

    source = next(iter(keys or members))
    key_name = keys[source].key_name if keys else None
    # During a rotation, control planes in different stages encrypt with different keys.
    up_to_date = [host for host, state in keys.items() if state.key_name == key_name or servers[host].rotation]
    cluster = next(iter(members.values())).cluster
    is_rewritten = cluster is not None and cluster.encryption == (key_name if encrypt else secret_encryption.IDENTITY)
    is_switched = all(state.encrypts == encrypt for state in keys.values())
    # Data that is newer than the backup may be encrypted with a key that the backup lacks.
    has_newer_data = inventory.flag("kube_restore_keep_etcd") or bool(inventory.text("kube_restore_snapshot"))
    return {
        "encrypt": encrypt,
        "source": source,
        "generate": not (keys or is_in_use or (is_restored and has_newer_data)),
        "copy_to": [host for host in servers if host != source and host not in up_to_date],
        "finish": "record" if is_new and not keys else "" if is_switched and is_rewritten else "rewrite",
    }
