# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The etcd endpoints come from the API server manifest, or else from the options."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import options as etcd_options
from ansible_collections.quorum.kubernetes.tests.unit.etcd.test_client import MANIFEST


def endpoints(manifest: str) -> list[str]:
    """The etcd endpoints in use."""
    options = {"ca_cert": "/ca", "client_cert": "/cert", "client_key": "/key", "request_timeout": 5.0}
    given = {**options, "endpoints": [etcd_options.LOCAL_ENDPOINT], "api_server_manifest": manifest}
    return etcd_options.connection_of(given)[0]


def test_control_plane_uses_the_endpoints_of_its_api_server(tmp_path: Path) -> None:
    (tmp_path / "kube-apiserver.yaml").write_text(MANIFEST)
    assert endpoints(str(tmp_path / "kube-apiserver.yaml")) == ["https://10.0.0.1:2379", "https://10.0.0.2:2379"]


@pytest.mark.parametrize("manifest", ["", "/nowhere"])
def test_options_are_used_without_an_api_server(manifest: str) -> None:
    assert endpoints(manifest) == ["https://127.0.0.1:2379"]
