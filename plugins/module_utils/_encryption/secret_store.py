# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Secrets in the etcd cluster of this host's API server, and the keys that are needed to read them."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence

from .._api.kubectl import Kubectl
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._etcd import client as etcd_client
from .._etcd.membership import Membership
from .._kubeadm import pod_manifest
from .._kubeadm.drift import mappings_at, value_at
from . import stored_secrets

REQUEST_SECONDS = 30


class SecretStore:
    """Connects to etcd as the API server does. `timeout` limits each wait for healthy members, in seconds."""

    def __init__(self, disk: Disk, timeout: float, retired_keys: Sequence[str] = ()) -> None:
        self._retired_keys = retired_keys
        manifest = disk.read(paths.API_SERVER_MANIFEST)
        endpoints, credentials = etcd_client.api_server_connection(manifest) or ([], etcd_client.Credentials())
        self._gateway = etcd_client.HttpGateway(credentials, REQUEST_SECONDS)
        self._membership = Membership(self._gateway, endpoints, timeout)
        self._prefix = posixpath.join("/", pod_manifest.flags(manifest).get("etcd-prefix", "registry")).rstrip("/")

    def values(self) -> Iterator[tuple[str, bytes]]:
        """NAMESPACE/NAME and the stored value of every Secret."""
        member = max(self._membership.query().members, key=lambda member: member.healthy)
        return stored_secrets.read(self._gateway, member.client_urls[0], self._prefix)

    def has_plaintext(self) -> bool:
        return bool(
            stored_secrets.members_with_plaintext(self._gateway, self._membership, self._prefix, self._retired_keys)
        )

    def purge_plaintext(self) -> list[str]:
        return stored_secrets.purge_plaintext(self._gateway, self._membership, self._prefix, self._retired_keys)


def require_keys_in_use(store: SecretStore, kubectl: Kubectl, old_config: str, new_config: str) -> None:
    """Raise QuorumError if a new EncryptionConfiguration drops or alters a key that a stored Secret needs.

    An API server reloads such a file without complaint, and stays ready.
    """
    try:
        old_keys, new_keys = (set(_keys(config)) for config in kubectl.yaml_to_json([old_config, new_config]))
    except QuorumError:  # ignored: kubectl's error may quote keys, and the API server rejects an invalid file
        return
    lost = {prefix for prefix, _secret in old_keys - new_keys}
    for name, value in store.values() if lost else ():
        if prefix := next((prefix for prefix in lost if value.startswith(prefix.encode())), ""):
            key = prefix.split(":")[-2] if ":" in prefix else "identity"
            problem = (
                f"the new EncryptionConfiguration removes or changes '{key}', which is needed to read Secret {name}"
            )
            raise QuorumError(
                "E2590", problem, "keep that entry unchanged until all Secrets are rewritten with another key"
            )


def _keys(config: object) -> Iterator[tuple[str, str]]:
    """The prefix in etcd and the secret of each key that can read Secrets."""
    entries = mappings_at(config, ["resources"])
    matching = [
        entry
        for entry in entries
        if {"secrets", "*.", "*.*"}.intersection(map(str, value_at(entry, ["resources"]) or ()))
    ]
    providers = [provider for entry in matching for provider in mappings_at(entry, ["providers"])]
    if not providers or any("identity" in provider for provider in providers):
        yield "k8s\0", ""
    for provider in providers:
        for kind in ("aescbc", "aesgcm", "secretbox"):
            for key in mappings_at(provider, [kind, "keys"]):
                yield f"k8s:enc:{kind}:v1:{key.get('name')}:", str(key.get("secret"))
        if name := value_at(provider, ["kms", "name"]):
            yield f"k8s:enc:kms:{value_at(provider, ['kms', 'apiVersion']) or 'v1'}:{name}:", ""
