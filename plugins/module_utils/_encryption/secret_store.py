# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The objects in the etcd cluster of this host's API server, and the keys that are needed to read them."""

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
from . import stored_secrets
from .providers import KeyChange

REQUEST_SECONDS = 30


class SecretStore:
    """Connects to etcd as the API server does. `timeout` limits each wait for healthy members, in seconds."""

    def __init__(self, disk: Disk, timeout: float, retired_keys: Sequence[str] = ()) -> None:
        self._retired_keys = retired_keys
        manifest = disk.read(paths.API_SERVER_MANIFEST)
        endpoints, credentials = etcd_client.api_server_connection(manifest) or ([], etcd_client.Credentials())
        self._gateway = etcd_client.HttpGateway(credentials, REQUEST_SECONDS)
        self.membership = Membership(self._gateway, endpoints, timeout)
        self._prefix = posixpath.join("/", pod_manifest.flags(manifest).get("etcd-prefix", "registry")).rstrip("/")

    def values(self) -> Iterator[tuple[str, bytes]]:
        """NAMESPACE/NAME and the start of the stored value of every Secret."""
        return ((secret.name, secret.header) for secret in self.objects())

    def objects(self, directory: str = "secrets") -> Iterator[stored_secrets.Stored]:
        return stored_secrets.read(self._gateway, self._follower(), self._prefix, directory)

    def directories(self) -> Iterator[str]:
        return stored_secrets.directories(self._gateway, self._follower(), self._prefix)

    def has_plaintext(self) -> bool:
        return any(
            stored_secrets.members_with_plaintext(self._gateway, self.membership, self._prefix, self._retired_keys)
        )

    def purge_plaintext(self, force: bool) -> list[str]:
        return stored_secrets.purge_plaintext(self._gateway, self.membership, self._prefix, self._retired_keys, force)

    def _follower(self) -> str:
        """The endpoint for a scan, which should not slow the leader down."""
        members = self.membership.query().members
        best = max(members, key=lambda one: (one.responds and not one.learner, one.healthy, not one.leads))
        return best.client_urls[0]


def require_keys_in_use(store: SecretStore, kubectl: Kubectl, old_config: str, new_config: str) -> None:
    """Raise QuorumError if a new EncryptionConfiguration drops or alters a key that a stored object needs.

    An API server reloads such a file without complaint, and stays ready.
    """
    try:
        change = KeyChange(*kubectl.yaml_to_json([old_config, new_config]))
    except QuorumError:  # ignored: kubectl's error may quote keys, and the API server rejects an invalid file
        return
    for directory in store.directories() if change.loses_keys() else ():
        lost = change.lost_in(directory)
        for stored in store.objects(directory) if lost else ():
            for resource, key in lost:
                if key.reads(stored.header):
                    raise QuorumError(
                        "E2590",
                        f"the new EncryptionConfiguration removes or changes '{key.name}' for {resource},"
                        f" which is needed to read {stored.name}",
                        f"keep '{key.name}' for {resource} until all of them are rewritten with another provider;"
                        " see docs/encryption.md",
                    )
