# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The API server's EncryptionConfiguration is found on the host through the pod's mounts."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import encryption
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError

FLAG = "--encryption-provider-config"


def pod(flags: list[str], *mounts: tuple[str, ...]) -> dict[str, Any]:
    """Each mount has its hostPath ("" for another kind of volume), its mountPath and perhaps a subPath."""
    container = {
        "name": "kube-apiserver",
        "command": ["kube-apiserver"],
        "args": flags,
        "volumeMounts": [{"name": f"v{n}", **dict(zip(("mountPath", "subPath"), m[1:]))} for n, m in enumerate(mounts)],
    }
    volumes = [{"name": f"v{n}", **({"hostPath": {"path": m[0]}} if m[0] else {})} for n, m in enumerate(mounts)]
    return {"spec": {"containers": [{"name": "kms-plugin"}, container], "volumes": volumes}}


@pytest.mark.parametrize(
    ("flags", "mounts", "path"),
    [
        ([f"{FLAG}=/enc/k.yaml"], [("/srv/enc/", "/enc/")], "/srv/enc/k.yaml"),
        ([FLAG, "/enc/k.yaml"], [("/srv/enc", "/enc")], "/srv/enc/k.yaml"),
        ([f"{FLAG}=/old", f"{FLAG}=/enc/k.yaml"], [("/srv/key", "/enc/k.yaml")], "/srv/key"),
        ([f"{FLAG}=/enc/a/k"], [("/inner", "/enc/a"), ("/outer", "/enc"), ("/other", "/enc/a/ke")], "/inner/k"),
        ([f"{FLAG}=/enc/k.yaml"], [("/srv", "/enc", "keys")], "/srv/keys/k.yaml"),
        ([f"{FLAG}-automatic-reload=true"], [], ""),
        ([f"{FLAG}="], [], ""),
    ],
)
def test_flag_is_resolved_to_a_host_path(flags: list[str], mounts: list[tuple[str, ...]], path: str) -> None:
    assert encryption.host_path(pod(flags, *mounts)) == path


@pytest.mark.parametrize("mounts", [[], [("/srv", "/en")], [("/srv", "/"), ("", "/enc")]])
def test_file_outside_a_host_path_volume_is_an_error(mounts: list[tuple[str, ...]]) -> None:
    with pytest.raises(QuorumError, match="E2366"):
        encryption.host_path(pod([f"{FLAG}=/enc/k.yaml"], *mounts))
