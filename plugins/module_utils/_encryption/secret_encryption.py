# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The EncryptionConfiguration for kube_encrypt_secrets, and the ConfigMap that tracks the encryption status.

The file always lists both providers, secretbox and identity, so every API server can read every Secret at every
stage, and after the restore of any backup. Only their order changes: the first provider is used for writing.

The ConfigMap quorum-encryption records which provider all Secrets are stored with. Because it is in etcd, a restore
rolls it back together with the Secrets.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from .._api.kubectl import FIELD_MANAGER, Kubectl
from .._api.schema import ConfigMap
from .._core import paths
from .._core.disk import Disk
from .._kubeadm import control_plane_files, drift

PATH = f"{paths.MANAGED_FILES}/encryption.yaml"
IDENTITY = "identity"
RECORD, NAMESPACE = "quorum-encryption", "kube-system"

# Block YAML rather than JSON, because kube-bench reads the line after `providers:`.
_HEADER = """\
# Managed by quorum.kubernetes. Secrets and backups are unreadable without this key: do not edit or delete this file.
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
"""
_SECRETBOX = """\
      - secretbox:
          keys:
"""
_KEY = """\
            - name: {name}
              secret: {key}
"""
_COMMENT = re.compile(r"^ *(#.*)?\n", re.MULTILINE)
_IDENTITY = "      - identity: {}\n"


@dataclass(frozen=True)
class State:
    """The file's non-secret state, as reported in facts. `key_name` is empty if the file was edited."""

    key_name: str = ""
    encrypts: bool = False


class Config(NamedTuple):
    """The content of the file: a base64-encoded key, whether new writes use it, and keys that only decrypt."""

    key: str
    encrypts: bool
    read_only_keys: tuple[str, ...] = ()  # only during a rotation

    @property
    def key_name(self) -> str:
        """The name is stored with every Secret. It is derived from the key, so equal names mean equal keys."""
        return f"key-{hashlib.sha256(self.key.encode()).hexdigest()[:12]}"

    @property
    def provider(self) -> str:
        """The provider to record in the ConfigMap once all Secrets have been rewritten with this configuration."""
        return self.key_name if self.encrypts else IDENTITY

    @property
    def text(self) -> str:
        keys = (self.key, *self.read_only_keys)
        secretbox = _SECRETBOX + "".join(_KEY.format(name=Config(key, True).key_name, key=key) for key in keys)
        return _HEADER + (secretbox + _IDENTITY if self.encrypts else _IDENTITY + secretbox)

    def is_current(self, stored_value: bytes) -> bool:
        """Whether a value in etcd was written by the first provider."""
        if self.encrypts:
            return stored_value.startswith(f"k8s:enc:secretbox:v1:{self.key_name}:".encode())
        return not stored_value.startswith(b"k8s:enc:")


def new_key() -> str:
    return base64.b64encode(secrets.token_bytes(32)).decode()


def parse(text: str) -> Config | None:
    """Parse the file. Return None if it differs from the generated format, ignoring comments and empty lines."""
    keys = re.findall(r"secret: (\S+)", _COMMENT.sub("", text))
    candidates = (Config(keys[0], encrypts, tuple(keys[1:])) for encrypts in (True, False) if keys)
    return next((config for config in candidates if _COMMENT.sub("", config.text) == _COMMENT.sub("", text)), None)


def state(disk: Disk) -> State | None:
    """The state of this host's file, None if it is missing or empty."""
    if not disk.has_content(PATH):
        return None
    config = parse(disk.read(PATH))
    return State(config.key_name, config.encrypts) if config else State()


def write(disk: Disk, text: str, path: str = PATH) -> None:
    control_plane_files.write(disk, {"path": path, "content": text, "mode": "0600", "secret": True})


def configured_file(settings: Sequence[str]) -> str:
    """The EncryptionConfiguration of an API server with these settings, "" if it has none."""
    return drift.flag_value(settings, control_plane_files.ENCRYPTION_FLAG)


def recorded_provider(kubectl: Kubectl) -> str:
    """Read from the ConfigMap which key encrypts all Secrets: IDENTITY if they are unencrypted, empty if unknown."""
    return _provider(kubectl.config_map(RECORD, NAMESPACE) or {})


def provider_in(config_maps: Sequence[ConfigMap]) -> str:
    """Like `recorded_provider`, but uses ConfigMaps that were already fetched from kube-system."""
    return next((_provider(record) for record in config_maps if record["metadata"]["name"] == RECORD), "")


def _provider(record: ConfigMap) -> str:
    return (record.get("data") or {}).get("provider", "")


def record_provider(kubectl: Kubectl, provider: str) -> None:
    """Store the provider in the ConfigMap. Pass "" to mark it as unknown before switching providers."""
    metadata = {"name": RECORD, "namespace": NAMESPACE}
    record = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"provider": provider}}
    options = ["--server-side", "--force-conflicts", f"--field-manager={FIELD_MANAGER}"]
    kubectl.checked(["apply", *options, "-f", "-"], json.dumps(record))
