# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Secrets to plant in logs, and the content of a support bundle."""

from __future__ import annotations

import base64
import hashlib
import json
import tarfile
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES


def canary(name: str) -> str:
    """A secret that no pattern matches, so that only knowledge of its source can remove it."""
    return f"canary{hashlib.sha256(name.encode()).hexdigest()[:14]}"


def secret_settings(directory: Path) -> tuple[dict[str, object], list[str]]:
    """Variables with a secret in each place that can hold one, and these secrets."""
    planted: list[str] = []

    def secret() -> str:
        planted.append(canary(str(len(planted))))
        return planted[-1]

    manifest, tokens = directory / "secret.yml", directory / "tokens.csv"
    content = {"stringData": {"a": secret()}, "data": {"b": base64.b64encode(secret().encode()).decode()}}
    manifest.write_text(json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, **content}))
    tokens.write_text(f"{secret()},robot,1\n")
    settings: dict[str, object] = {
        **{name: {"A": secret()} if one.kind == "dict" else secret() for name, one in VARIABLES.items() if one.secret},
        "kube_https_proxy": f"http://robot:{secret()}@proxy.invalid:3128",
        "kube_docker_config": {"log-opts": {"splunk-token": secret()}},
        "kube_manifests": [str(manifest)],
        "kube_control_plane_files": [
            {"path": "/etc/kubernetes/own/tokens.csv", "src": str(tokens), "secret": True},
            {"path": "/etc/kubernetes/own/webhook.yml", "content": f"user:\n  token: {secret()}\n"},
        ],
    }
    return settings, planted


def read(path: Path) -> dict[str, str]:
    """The text of each file, by its path below the top directory."""
    with tarfile.open(path, "r:gz") as archive:
        streams = ((member.name, archive.extractfile(member)) for member in archive)
        return {name.partition("/")[2]: stream.read().decode() for name, stream in streams if stream}
